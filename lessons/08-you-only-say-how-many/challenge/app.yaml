# Your Deployment
