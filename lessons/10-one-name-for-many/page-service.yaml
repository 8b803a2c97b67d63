# Write a Service named page.
