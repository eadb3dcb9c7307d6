"""Prints ten years of occurrences from dateutil's rrule, for DateutilComparisonIT.

The first line has Japan's holidays. Each further line has a repeat rule as JSON and its times in epoch seconds, separated by tabs.
"""

import json
from bisect import bisect_right
from datetime import date, datetime, timedelta

import holidays
from dateutil import tz
from dateutil.rrule import DAILY, MONTHLY, WEEKLY, rrule, weekdays

START = datetime(2027, 1, 6)  # noqa: DTZ001 (rules use local time)
END = datetime(2037, 1, 6)  # noqa: DTZ001 (rules use local time)
# Later dates can move back into the ten years.
SEARCH_END = END + timedelta(days=40)
YEARS = range(START.year - 1, END.year + 1)
HOLIDAYS = set(holidays.Japan(years=YEARS)) | {date(year, month, day) for year in YEARS for month, day in [(12, 30), (12, 31), (1, 2), (1, 3)]}


def dates(frequency, **options):
    return [each.date() for each in rrule(frequency, dtstart=START, until=SEARCH_END, **options)]


def working_days(also=()):
    days = [weekdays[day - 1] for day in {1, 2, 3, 4, 5, *also}]
    every = rrule(DAILY, dtstart=START - timedelta(days=40), until=SEARCH_END, byweekday=days)
    return [each.date() for each in every if each.date() not in HOLIDAYS]


def with_days_off(rule, selected):
    working = working_days(rule.get("days", ()))
    is_working = set(working)
    yield {**rule, "on_day_off": "send"}, selected
    yield {**rule, "on_day_off": "skip"}, [day for day in selected if day in is_working]
    yield {**rule, "on_day_off": "previous"}, sorted({working[bisect_right(working, day) - 1] for day in selected})


def rules():
    yield {"kind": "working_days"}, [day for day in working_days() if day >= START.date()]
    yield {"kind": "last_working_day"}, list({(day.year, day.month): day for day in working_days()}.values())
    for days in [[1], [5], [7], [1, 2], [1, 6], [2, 4, 7], [1, 2, 3, 4, 5, 6, 7]]:
        for interval in [1, 2, 3, 52]:
            selected = dates(WEEKLY, interval=interval, wkst=0, byweekday=[day - 1 for day in days])
            yield from with_days_off({"kind": "weekly", "days": days, "interval_weeks": interval}, selected)
    for day in range(1, 32):
        selected = dates(MONTHLY, bymonthday=range(min(day, 28), day + 1), bysetpos=-1)
        yield from with_days_off({"kind": "monthly_date", "day_of_month": day}, selected)
    for week in [1, 2, 3, 4, -1]:
        for day in range(1, 8):
            selected = dates(MONTHLY, byweekday=weekdays[day - 1](week))
            yield from with_days_off({"kind": "monthly_weekday", "week_of_month": week, "days": [day]}, selected)


def times(days, zone, hour):
    local = (tz.resolve_imaginary(datetime(day.year, day.month, day.day, hour, 30, tzinfo=tz.gettz(zone))) for day in days)
    first, last = (limit.replace(tzinfo=tz.UTC).timestamp() for limit in (START, END))
    return [int(time) for time in map(datetime.timestamp, local) if first < time < last]


print(",".join(map(str, sorted(HOLIDAYS))))
for rule, days in rules():
    # 01:30 and 02:30 are skipped or repeated when the clocks change.
    for zone, hour in [("Asia/Tokyo", 9), ("Europe/Berlin", 2), ("America/New_York", 1), ("America/New_York", 2)]:
        fields = {**rule, "time": f"{hour:02}:30", "time_zone": zone, "start_date": str(START.date())}
        print(json.dumps(fields), *times(days, zone, hour), sep="\t")
