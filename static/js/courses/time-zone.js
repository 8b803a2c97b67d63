/** Suggests the browser's time zone for a new course. */

const field = document.querySelector("[name=time_zone]");
if (!field.value) field.value = Intl.DateTimeFormat().resolvedOptions().timeZone;
// The LMS's picker was drawn for UTC, and has to be drawn again for any other zone.
if ("reloads" in field.dataset && field.value !== "UTC") field.form.submit();
