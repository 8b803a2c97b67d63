# Write your claim here.
