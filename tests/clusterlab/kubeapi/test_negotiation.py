"""Choosing a response from the Accept header."""

import pytest

from clusterlab.kubeapi.errors import ApiError
from clusterlab.kubeapi.negotiation import negotiate_kind

PODS = "/api/v1/namespaces/default/pods"
JSON, PROTOBUF = "application/json", "application/vnd.kubernetes.protobuf"
TABLE = f"{JSON};as=Table;v=v1;g=meta.k8s.io"
METADATA = ";as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"
DISCOVERY = f"{JSON};g=apidiscovery.k8s.io;as=APIGroupDiscoveryList;v="


@pytest.mark.parametrize(
    ("path", "accept", "kind"),
    [
        (PODS, "", ""),
        (PODS, f"{PROTOBUF}, */*", ""),
        (PODS, "text/html,application/xml;q=0.9,*/*;q=0.8", ""),
        (PODS, f"{TABLE},{JSON}", "Table"),
        (PODS, f"{JSON},{TABLE}", ""),
        (PODS, f"*/*,{TABLE}", "Table"),
        (PODS, f"{TABLE};q=0.5,{JSON};q=nonsense", ""),
        (PODS, f'{JSON}; g="meta.k8s.io"; v=v1; as=Table', "Table"),
        (PODS, f"{JSON};as=Table;v=v1beta1;g=meta.k8s.io,{JSON}", ""),
        (PODS, f"{PROTOBUF}{METADATA},{JSON}{METADATA},{JSON}", "PartialObjectMetadataList"),
        (PODS, f"{DISCOVERY}v2,{JSON}", ""),
        ("/apis/", f"{DISCOVERY}v2beta1,{DISCOVERY}v2;profile=nopeer", "APIGroupDiscoveryList"),
        ("/api", f"{DISCOVERY}v2beta1,{TABLE},{JSON}", ""),
        (f"{PODS}/web/log", "text/plain", ""),
        ("/openapi/v2", "application/com.github.proto-openapi.spec.v2@v1.0+protobuf", ""),
    ],
)
def test_the_first_response_that_exists_wins(path: str, accept: str, kind: str) -> None:
    assert negotiate_kind(accept, path) == kind


@pytest.mark.parametrize(
    ("path", "accept"),
    [
        (PODS, PROTOBUF),
        (PODS, f"{JSON};q=0"),
        (PODS, f"{JSON};as=CustomSchemas"),
        (f"{PODS}/log", "text/plain"),
        ("/apis", f"{DISCOVERY}v2beta1"),
    ],
)
def test_a_client_that_accepts_nothing_gets_406(path: str, accept: str) -> None:
    with pytest.raises(ApiError, match=JSON) as error:
        negotiate_kind(accept, path)
    assert error.value.response.code == 406
