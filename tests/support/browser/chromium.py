"""How the tests and the benchmarks start Chromium."""

CHROMIUM_FLAGS = [
    "--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-sync",
    "--disable-background-networking", "--disable-component-update", "--disable-dev-shm-usage",
    # Otherwise the headless shell rounds each character's width, and text is wider than in Chromium.
    "--font-render-hinting=none",
]  # fmt: skip
