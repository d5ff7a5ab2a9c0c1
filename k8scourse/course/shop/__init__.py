"""The photo shop that grows through the course: every chapter adds one part, and one promise to its customers."""

from k8scourse.course.shop.photo_shop import PhotoShop

__all__ = ["PhotoShop"]
