"""The shop's pages: HTML for browsers, in English or Korean, and plain text for other clients."""

from collections.abc import Sequence
from html import escape

from simulation.containers.apps.protocol import App, AppRequest, AppResponse
from simulation.kernel.records import Record

STYLE = """\
:root{color-scheme:light dark;--page:#f6f7f9;--card:#fff;--text:#1b2030;--muted:#59627a;--line:#dde1ea}
@media(prefers-color-scheme:dark){:root{--page:#14171f;--card:#1e2330;--text:#e9ecf4;--muted:#a3abc0;--line:#343b4f}}
*{box-sizing:border-box}
body{margin:0;background:var(--page);color:var(--text);font:15px/1.5 system-ui,sans-serif;word-break:keep-all;overflow-wrap:anywhere}
header{display:flex;flex-wrap:wrap;gap:6px 14px;align-items:center;padding:12px 20px;background:var(--accent);color:#fff}
header b{font-size:18px}header a{color:#fff}header nav{display:flex;gap:14px;margin-left:auto}
.version{padding:0 9px;border:1px solid;border-radius:99px;font-size:13px}
main,footer{max-width:640px;margin:auto;padding:16px 20px}
footer{padding-top:0;color:var(--muted);font-size:13px}
h1{margin:0 0 12px;font-size:20px}
.notice{margin:0 0 14px;padding:9px 14px;border-left:4px solid #12a150;border-radius:6px;background:var(--card)}
.error{border-color:#d92d20}
.products{display:grid;grid-template-columns:repeat(auto-fit,minmax(110px,1fr));gap:10px;margin-bottom:14px}
.products label{display:grid;justify-items:center;padding:12px;border:2px solid var(--line);border-radius:10px;background:var(--card);cursor:pointer}
.products label:has(:checked){border-color:var(--accent)}
.products svg{width:44px;height:44px;fill:none;stroke:currentColor;stroke-width:1.3;stroke-linejoin:round}
small{color:var(--muted)}
input{accent-color:var(--accent)}
.checkout{display:flex;flex-wrap:wrap;gap:10px;align-items:center}
.checkout input,button{padding:8px 14px;border:1px solid var(--line);border-radius:8px;background:var(--card);color:inherit;font:inherit}
button{border:0;background:var(--accent);color:#fff;font-weight:600;cursor:pointer}
table{width:100%;border-collapse:collapse;background:var(--card)}
th,td{padding:7px 8px;border-bottom:1px solid var(--line);text-align:left}th{color:var(--muted);font-size:13px;white-space:nowrap}
@media(max-height:300px){
body{display:flex;flex-direction:column;min-height:100vh;line-height:1.25}
header{flex-wrap:nowrap;gap:8px;padding:0 2px 0 12px;white-space:nowrap}
header b{overflow:hidden;font-size:16px;text-overflow:ellipsis}header nav{gap:0}header a{padding:8px 10px}
main{display:flex;flex:1;flex-direction:column;gap:6px;width:100%;padding:8px 12px}
footer,.caption,.products small{display:none}
.version,th{font-size:14px}h1,p{margin:0}
.notice{margin:0;padding:4px 10px;background:color-mix(in srgb,#12a150 18%,var(--card));font-size:16px;font-weight:600}
.error{padding:10px;background:color-mix(in srgb,#d92d20 15%,var(--card))}
.empty{margin:auto;font-size:20px;font-weight:600}
form{display:grid;flex:1;grid-template:1fr 1fr/minmax(0,1fr);gap:6px;max-height:124px}
.products,.checkout{display:flex;flex-wrap:nowrap;align-items:stretch;gap:6px;margin:0;white-space:nowrap}
.products label,.checkout label{display:flex;flex:auto;justify-content:center;align-items:center;gap:6px;min-width:0;padding:2px}
.products svg{width:26px;height:26px}.products input{position:absolute;opacity:0}
.products label:has(:focus-visible){outline:2px solid}
.checkout label{padding:0}.checkout input{flex:1;width:0;height:100%;font-size:16px}.checkout input,button{padding:4px 12px}
th:first-child{color:inherit}th,td{padding:4px 8px;white-space:nowrap}td{font-size:16px}tr>:nth-child(4){display:none}
}
"""
"""In a short frame, such as a lesson's browser, the pages are condensed so that they fit without scrolling."""
ACCENTS = ("#2457c5", "#0b7a53", "#8a3ab9", "#b4470f", "#0e7490", "#be185d")
"""Consecutive versions get different colors, so that a rollout is easy to see."""
KOREAN = {
    "Shop": "가게",
    "Products": "상품",
    "Orders": "주문 내역",
    "Mug": "머그잔",
    "T-shirt": "티셔츠",
    "Cap": "모자",
    "Socks": "양말",
    "Your name": "이름",
    "Place order": "주문하기",
    "New: free shipping on every order": "새 소식: 모든 주문이 무료 배송이에요",
    "No orders yet.": "아직 주문이 없어요.",
    "1 order": "주문 1건",
    "{} orders": "주문 {}건",
    "Item": "상품",
    "Customer": "주문자",
    "Placed at": "주문 시각",
    "Served by {}": "응답한 곳: {}",
    "This is version {} of the {} service.": "{1} 서비스의 {0} 버전이에요.",
    "Something went wrong": "문제가 생겼어요",
    "The shop can't use its {} service right now.": "지금은 {} 서비스를 사용할 수 없어요.",
    "The shop can't use its database right now.": "지금은 데이터베이스를 사용할 수 없어요.",
    "This page doesn't exist.": "없는 페이지예요.",
    "This page doesn't accept that method.": "이 페이지에서는 쓸 수 없는 메서드예요.",
    "The shop doesn't sell that item.": "판매하지 않는 상품이에요.",
    "ClusterLab can't store more orders. Delete some from the database.": (
        "ClusterLab에 주문을 더 저장할 수 없어요. 데이터베이스에서 주문을 일부 삭제하세요."
    ),
}
ORDER_HEADINGS = ("Item", "Customer", "Placed at")


class Product(Record):
    """A product in the shop."""

    id: str
    name: str
    outline: str
    """The product's icon, as an SVG path."""
    price: int


def wants_html(request: AppRequest) -> bool:
    """Return whether a request came from a browser."""
    return "text/html" in request.headers.get("accept", "")


class Pages:
    """Renders the responses to one request."""

    def __init__(self, app: App, request: AppRequest, version: str, title: str = "") -> None:
        self.hostname, self.version, self.is_html = app.hostname, version, wants_html(request)
        language = request.headers.get("accept-language", "")
        self.is_korean = self.is_html and language.startswith("ko")
        self.title = title or self._translate("Shop")

    def _translate(self, text: str) -> str:
        return KOREAN.get(text, text) if self.is_korean else text

    def service(self) -> AppResponse:
        """Return the page of a service that only has a name and a version."""
        if not self.is_html:
            return self._text(200)
        text = self._translate("This is version {} of the {} service.")
        text = escape(text.format(self.version, self.title))
        return self._html(200, f"<h1>{escape(self.title)}</h1><p>{text}</p>", has_links=False)

    def home(self, products: Sequence[Product], notices: Sequence[str]) -> AppResponse:
        """Return the storefront, with its order form."""
        if not self.is_html:
            product_list = ", ".join(f"{product.id} ${product.price}" for product in products)
            return self._text(200, *notices, f"Products: {product_list}")
        t = self._translate
        banners = "".join(f'<p class="notice">{escape(t(notice))}</p>' for notice in notices)
        cards = "".join(
            f'<label><svg viewBox="0 0 24 24"><path d="{each.outline}"/></svg>'
            f"{t(each.name)}<small>${each.price}</small>"
            f'<input type="radio" name="item" value="{each.id}"{"" if index else " checked"}></label>'
            for index, each in enumerate(products)
        )
        return self._html(
            200,
            f'{banners}<h1 class="caption">{t("Products")}</h1><form method="post" action="/orders">'
            f'<div class="products">{cards}</div><div class="checkout"><label>{t("Your name")} '
            f'<input name="name"></label><button>{t("Place order")}</button></div></form>',
            description=" · ".join(map(t, notices)),
        )

    def orders(self, rows: Sequence[Sequence[str]]) -> AppResponse:
        """Return the list of orders. A row has an ID, an item, a customer and a time."""
        if not self.is_html:
            lines = [f"#{number} {item} for {name}" for number, item, name, _ in rows]
            return self._text(200, *(lines or ["No orders yet."]))
        t = self._translate
        count = t("1 order") if len(rows) == 1 else t("{} orders").format(len(rows))
        head = "".join(f"<th>{each}</th>" for each in (count, *map(t, ORDER_HEADINGS)))
        body = "".join(
            f"<tr><td>#{escape(number)}<td>{escape(t(item))}<td>{escape(name)}<td>{escape(time)}</tr>"
            for number, item, name, time in rows
        )
        caption, empty = f'<h1 class="caption">{t("Orders")}</h1>', t("No orders yet.")
        if not rows:
            return self._html(200, f'{caption}<p class="empty">{empty}</p>', description=empty)
        summary = " · ".join(f"#{number} {t(item)} ({name})" for number, item, name, _ in rows)
        table = f"<table><tr>{head}</tr>{body}</table>"
        return self._html(200, caption + table, description=f"{count}: {summary}")

    def error(self, code: int, template: str, name: str = "") -> AppResponse:
        """Return an error page."""
        text = self._translate(template).format(name)
        if not self.is_html:
            return self._text(code, f"Error {code}: {text}")
        heading = f"{self._translate('Something went wrong')} ({code})"
        content = f'<h1>{heading}</h1><p class="notice error">{escape(text)}</p>'
        return self._html(code, content, description=text)

    def _text(self, code: int, *lines: str) -> AppResponse:
        header = f"{self.title} {self.version}, served by {self.hostname}"
        return plain_text(code, "\n".join((header, *lines)))

    def _html(
        self, code: int, content: str, has_links: bool = True, description: str = ""
    ) -> AppResponse:
        t, title = self._translate, escape(self.title)
        accent = ACCENTS[sum(int(char) for char in self.version if char.isdigit()) % len(ACCENTS)]
        links = f'<nav><a href="/">{t("Products")}</a><a href="/orders">{t("Orders")}</a></nav>'
        footer = t("Served by {}").format(f"<code>{escape(self.hostname)}</code>")
        page = (
            f'<!DOCTYPE html>\n<html lang="{"ko" if self.is_korean else "en"}"><head><meta charset="utf-8">'
            f'<meta name="description" content="{escape(description)}">'
            f"<title>{title}</title><style>:root{{--accent:{accent}}}\n{STYLE}</style></head><body>\n"
            f'<header><b>{title}</b><span class="version">{escape(self.version)}</span>'
            f"{links if has_links else ''}</header>\n<main>{content}</main>\n"
            f"<footer>{footer}</footer>\n</body></html>\n"
        )
        return AppResponse(code, page, {"Content-Type": "text/html; charset=utf-8"})


def plain_text(code: int, text: str) -> AppResponse:
    """Return a plain text response."""
    return AppResponse(code, f"{text}\n", {"Content-Type": "text/plain; charset=utf-8"})
