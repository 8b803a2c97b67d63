"""An administrator learns why OpenSSL refused an LMS's certificate."""

import pytest

from tests.support.server.fake_lms import LEARNER, Lms


def test_an_unknown_authority_is_named_as_the_reason(
    lms: Lms, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv("REQUESTS_CA_BUNDLE")
    monkeypatch.delenv("SSL_CERT_FILE")

    page = lms.launch("Ann", LEARNER).text

    assert f"{lms.url} (unable to get local issuer certificate)" in page


@pytest.mark.parametrize("lms", [{"has_key_usage": False}], indirect=True)
def test_a_trusted_authority_without_a_key_usage_is_named_as_the_reason(lms: Lms) -> None:
    page = lms.launch("Ann", LEARNER).text

    assert f"{lms.url} (CA cert does not include key usage extension)" in page
