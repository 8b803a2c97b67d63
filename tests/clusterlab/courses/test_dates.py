"""How dates and time zones are shown."""

from datetime import UTC, datetime
from zoneinfo import ZoneInfo

import pytest
from django.utils import translation

from clusterlab.courses import dates


def test_only_other_years_are_shown(monkeypatch):
    # It's already 2031 in Seoul.
    monkeypatch.setattr(dates, "now", lambda: datetime(2030, 12, 31, 20, tzinfo=UTC))
    seoul, march = ZoneInfo("Asia/Seoul"), datetime(2031, 3, 4, tzinfo=UTC)
    with translation.override("en"):
        assert dates.format_day(march, seoul) == "Mar 4"
        assert dates.format_time(march, UTC) == "Tue, Mar 4, 2031, 12:00 AM"
    with translation.override("ko"):
        assert dates.format_day(march, UTC) == "2031년 3월 4일"


@pytest.mark.parametrize(
    ("zone", "language", "name"),
    [
        ("Asia/Seoul", "en", "Korean Standard Time"),
        ("Asia/Seoul", "ko", "한국 표준시"),
        ("America/New_York", "en", "Eastern Time"),
        ("UTC", "en", "Coordinated Universal Time"),
    ],
)
def test_time_zones_have_everyday_names(zone, language, name):
    with translation.override(language):
        assert dates.zone_name(ZoneInfo(zone)) == name
