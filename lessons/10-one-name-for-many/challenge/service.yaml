# Write your Service here.
