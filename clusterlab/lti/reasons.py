"""Why a launch or a call to an LMS failed. Reasons are stored by name, so each reader sees their own language."""

from django.utils.translation import gettext, gettext_noop

from clusterlab.lti.claims import printable

OUTAGES = ("unreachable", "certificate", "busy")
"""These affect every call to the platform."""
PERMANENT = ("forbidden", "not-found", "refused", "not-https", "paging", "course-full")
"""Trying again won't help until someone changes something."""
REASONS = {
    "not-secure": gettext_noop(
        "ClusterLab received this launch over plain HTTP. LTI needs HTTPS. If a proxy provides HTTPS, have it send X-Forwarded-Proto, and set BEHIND_TLS=1 on the ClusterLab server."
    ),
    "missing": gettext_noop(
        "The request has no “%(detail)s” parameter. Open ClusterLab from a course in your LMS. If you already did that, check that the tool uses LTI 1.3, and that its login URL and launch URL aren’t swapped."
    ),
    "unregistered": gettext_noop(
        "No platform is registered with this issuer and client ID: %(detail)s. Register it on ClusterLab’s LMS connections page. Both values must match exactly, including any trailing slash."
    ),
    "issuer-slash": gettext_noop(
        "The LMS sent the issuer %(detail)s, which differs from the registered issuer only by a trailing slash. Edit the platform on ClusterLab’s LMS connections page so that they match exactly."
    ),
    "ambiguous": gettext_noop(
        "The LMS sent no client ID, and several platforms are registered with its issuer, %(detail)s. Add ?client_id= and the client ID to the login URL in the LMS."
    ),
    "too-many": gettext_noop(
        "Your network has started too many launches this hour. Try again later. If ClusterLab is behind a proxy, check its TRUSTED_PROXIES setting."
    ),
    "state": gettext_noop(
        "This launch has expired or was already used. Open the activity in your LMS again."
    ),
    "other-browser": gettext_noop(
        "This launch started in another browser, or this browser blocks ClusterLab’s cookies. Allow cookies for this site, and open the activity in your LMS again."
    ),
    "declined": gettext_noop(
        "The LMS declined to sign you in (%(detail)s). Sign in to the LMS again. If that doesn’t help, check the tool’s client ID and redirect URL in the LMS."
    ),
    "malformed": gettext_noop(
        "The LMS sent a launch that ClusterLab can’t use (%(detail)s). Check that the tool uses LTI 1.3, and that it’s opened as a course activity or to select content."
    ),
    "no-key-set": gettext_noop(
        "%(detail)s didn’t return the LMS’s public keys. Check the public keyset URL on ClusterLab’s LMS connections page."
    ),
    "unknown-key": gettext_noop(
        "The launch isn’t signed with any RS256 key that is published at %(detail)s. Check the public keyset URL on ClusterLab’s LMS connections page."
    ),
    "signature": gettext_noop(
        "The launch’s signature doesn’t match the key that is published at %(detail)s. Try again, and then check the public keyset URL on ClusterLab’s LMS connections page."
    ),
    "expired": gettext_noop(
        "The launch had expired when it arrived. Open the activity again. If this keeps happening, check the clocks of the LMS and ClusterLab servers."
    ),
    "early": gettext_noop(
        "The launch is dated more than a minute in the future. Synchronize the clocks of the LMS and ClusterLab servers."
    ),
    "other-registration": gettext_noop(
        "The launch’s issuer or client ID doesn’t match the one in the login request. Compare both values in the LMS and on ClusterLab’s LMS connections page."
    ),
    "nonce": gettext_noop(
        "The launch’s nonce belongs to another login, so it may be a replay. Open the activity in your LMS again. If this keeps happening, check that nothing caches the LMS’s authentication page."
    ),
    "deployment": gettext_noop(
        "The deployment ID “%(detail)s” isn’t registered. Add it to this platform on ClusterLab’s LMS connections page."
    ),
    "no-context": gettext_noop(
        "The launch doesn’t specify a course. Open ClusterLab from inside a course in the LMS."
    ),
    "no-role": gettext_noop(
        "Your LMS didn’t identify you as a student, instructor or teaching assistant in this course. Enroll with one of those three roles and try again."
    ),
    "account-disabled": gettext_noop(
        "Your ClusterLab account is disabled. Contact the site’s administrator."
    ),
    "not-instructor": gettext_noop(
        "Only an instructor of this course can add ClusterLab assignments. Check your role in the LMS."
    ),
    "no-assignment": gettext_noop(
        "This activity’s assignment no longer exists in ClusterLab. An instructor needs to edit the activity in the LMS and select its content again."
    ),
    "deleted": gettext_noop(
        "“%(detail)s” was deleted in ClusterLab. An instructor can restore it, or delete it permanently, under Recently deleted."
    ),
    "dropped": gettext_noop(
        "You’re no longer enrolled in this course. If that’s a mistake, contact your instructor."
    ),
    "course-full": gettext_noop(
        "This course has reached ClusterLab’s limit of %(detail)s students. An instructor needs to remove students who have left."
    ),
    "assignments-full": gettext_noop(
        "This course has reached ClusterLab’s limit of %(detail)s assignments. An instructor needs to delete one first."
    ),
    "ticket": gettext_noop(
        "This page has expired or was already used. Reload the activity in your LMS and try again."
    ),
    "not-https": gettext_noop(
        "The LMS sent a URL that isn’t a valid https URL: %(detail)s. Check that the LMS’s own address is configured with https."
    ),
    "unreachable": gettext_noop(
        "ClusterLab got no response from %(detail)s. Check that the LMS is running, and that no firewall blocks the ClusterLab server."
    ),
    "certificate": gettext_noop(
        "ClusterLab couldn’t verify the HTTPS certificate of %(detail)s. Check that it’s valid and includes its chain. For a private certificate authority, set REQUESTS_CA_BUNDLE on the ClusterLab server, and check that the authority’s certificate has a key usage extension."
    ),
    "redirect": gettext_noop(
        "The LMS redirected ClusterLab to %(detail)s, and ClusterLab doesn’t follow redirects. Check that the platform’s URLs on ClusterLab’s LMS connections page are correct and don’t require signing in."
    ),
    "busy": gettext_noop("The LMS is down or too busy (%(detail)s)."),
    "token-url": gettext_noop(
        "The access token URL wasn’t found (HTTP 404): %(detail)s. An administrator needs to correct it on ClusterLab’s LMS connections page."
    ),
    "no-token": gettext_noop(
        "The LMS refused to give ClusterLab an access token (%(detail)s). Its administrator should check that the tool has permission to use grades and rosters, that the LMS can reach ClusterLab’s public keyset URL, and that the access token URL is correct."
    ),
    "unauthorized": gettext_noop(
        "The LMS didn’t accept ClusterLab’s access token (%(detail)s). If this continues, its administrator should check the tool’s permissions."
    ),
    "forbidden": gettext_noop(
        "The LMS doesn’t allow this (%(detail)s). Its administrator should check that the tool has permission to use grades and rosters."
    ),
    "not-found": gettext_noop(
        "The LMS can’t find the grade column or the course (%(detail)s). If the activity still exists, open it once from the LMS."
    ),
    "conflict": gettext_noop(
        "The LMS already has a score with a later timestamp (%(detail)s). If this continues, check the clocks of the LMS and ClusterLab servers."
    ),
    "refused": gettext_noop(
        "The LMS refused the request (%(detail)s). Check that the course and the activity are published, and that the student is enrolled and can be graded."
    ),
    "unreadable": gettext_noop(
        "ClusterLab couldn’t read the LMS’s response (%(detail)s). Check the access token URL on ClusterLab’s LMS connections page, and check whether the LMS is under maintenance."
    ),
    "paging": gettext_noop(
        "The LMS returned a list that has too many pages or continues on another site (%(detail)s). The LMS administrator should check the LMS’s configured address."
    ),
}


class Failure(Exception):
    """One of REASONS, with the value that it mentions."""

    def __init__(self, reason: str, detail: object = "", status: int = 0) -> None:
        super().__init__(reason, detail)
        self.reason, self.detail = reason, printable(str(detail), 400)
        self.status = status
        """The HTTP status with which the LMS refused a request."""
        self.is_outage, self.is_temporary = reason in OUTAGES, reason not in PERMANENT


def explain(reason: str, detail: str) -> str:
    """Return what went wrong and what to do about it."""
    return str(gettext(REASONS[reason]) % {"detail": detail})
