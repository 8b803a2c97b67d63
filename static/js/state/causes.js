// Why requests fail, in words.

import { t } from "../words.js";

/** Return the words for a cause. */
export function causeWord(cause) {
  return {
    "app-error": t("the app returns an error"),
    "app-hangs": t("the app doesn’t respond"),
    "connect-timeout": t("connection timeout"),
    certificate: t("fake certificate"),
    denied: t("denied by the Ingress"),
    "dns-timeout": t("DNS lookup timed out"),
    "gave-up": t("timed out after 3 s"),
    "invalid-backend": t("invalid route backend"),
    limited: t("Ingress limit exceeded"),
    loop: t("the calls form a loop"),
    "no-name": t("name not found"),
    "no-endpoints": t("no ready pods"),
    "not-found": t("no matching Ingress rule"),
    "read-timeout": t("read timeout"),
    policy: t("dropped by a NetworkPolicy"),
    redirects: t("too many redirects"),
    refused: t("connection refused"),
    reset: t("connection reset"),
    overloaded: t("overloaded"),
    "tls-mismatch": t("HTTP/HTTPS mismatch"),
    unreachable: t("unreachable"),
  }[cause] ?? cause;
}
