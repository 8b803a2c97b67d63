"""Keys and certificates, held against a library that knows them all."""

import pytest
from cryptography import x509 as real
from cryptography.hazmat.primitives.serialization import load_pem_private_key

from simulation.formats import keys, x509


@pytest.mark.parametrize("size", keys.KEY_SIZES)
def test_a_key_is_one_of_its_size(size: int):
    made = keys.derive_key(size, 41)

    read = load_pem_private_key(keys.encode_private_key(made).encode(), None)

    assert read.key_size == size
    assert read.private_numbers().public_numbers.n == made.modulus
    assert keys.derive_key(size, 42) != made


def test_a_certificate_was_signed_by_its_issuer():
    authority, owner = keys.derive_key(2048, 1), keys.derive_key(2048, 2)
    issuer, subject = (("CN", "lab"),), (("C", "DE"), ("O", "shop"), ("CN", "shop.local"))
    said = (x509.basic_constraints(True), x509.key_usage(["keyCertSign"], True))
    dates = ("20251124000000Z", "20601124000000Z")
    root = x509.create_certificate(
        issuer, keys.encode_public_key(authority), issuer, authority, 1, *dates, said
    )
    names = (x509.subject_alt_names([("DNS", "shop.local"), ("IP", "10.0.0.1")]),)

    made = x509.create_certificate(
        subject, keys.encode_public_key(owner), issuer, authority, 2**159, *dates, names
    )

    read = real.load_der_x509_certificate(made)
    read.verify_directly_issued_by(real.load_der_x509_certificate(root))
    assert read.subject.rfc4514_string() == "CN=shop.local,O=shop,C=DE"
    assert (read.serial_number, read.not_valid_after_utc.year) == (2**159, 2060)
    other = read.extensions.get_extension_for_class(real.SubjectAlternativeName).value
    assert other.get_values_for_type(real.DNSName) == ["shop.local"]
    paper = x509.parse_certificate(made)
    assert paper.is_signed_by(authority.modulus)
    assert not paper.is_signed_by(owner.modulus)


def test_a_request_names_who_asks_and_for_what():
    key = keys.derive_key(2048, 3)

    made = x509.create_csr((("CN", "anna"),), key, (x509.subject_alt_names([("DNS", "a.b")]),))

    read = real.load_der_x509_csr(made)
    assert read.is_signature_valid
    assert x509.parse_csr(made).subject == (("CN", "anna"),)
    assert x509.parse_csr(made).extensions[0].id == x509.OTHER_NAMES
