from tests.support.server.fake_lms import small_lms  # noqa: F401
