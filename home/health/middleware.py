"""The released path of the middleware."""

from operations.health.middleware import WatchMiddleware

__all__ = ["WatchMiddleware"]
