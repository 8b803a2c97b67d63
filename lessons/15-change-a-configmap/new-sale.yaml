# Write your ConfigMap here.
