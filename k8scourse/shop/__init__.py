"""The photo shop: the application in `photo_shop`, its Dockerfile, and its images in the simulator."""
