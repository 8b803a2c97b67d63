"""The manual's only view."""

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.translation import get_language
from django.views.decorators.http import require_safe

from clusterlab.manual.pages import (
    INDEX,
    PICTURE_TYPES,
    find_audience,
    in_language,
    list_files,
    render_page,
)
from clusterlab.manual.search import QUERY_LENGTH, search


@require_safe
def manual(request: HttpRequest, name: str = INDEX) -> HttpResponse:
    """Return a picture, search results, or a page in the reader's language if possible."""
    files = list_files()
    if name not in files:
        raise Http404
    if picture_type := PICTURE_TYPES.get(files[name].suffix):
        return HttpResponse(
            files[name].read_bytes(), picture_type, headers={"Cache-Control": "max-age=3600"}
        )
    query = request.GET.get("q", "")[:QUERY_LENGTH].strip()
    search_box = {"query": query, "query_length": QUERY_LENGTH}
    if query:
        results = search(query, get_language())
        return render(request, "manual_search.html", {**search_box, "results": results})
    page = render_page(in_language(name, get_language()))
    is_index = in_language(name, "en") == INDEX
    audience = find_audience(page.name, get_language())
    context = {**search_box, "page": page, "is_index": is_index, "audience": audience}
    return render(request, "manual.html", context)
