"""Hooks that let MkDocs read the pages where they are in the repository, and as GitHub reads them.

A link may lead to any file of the repository. A class with Javadoc opens there, and another source file gets a page of its own.
"""

import json
import logging
import os
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

ROOT = Path(__file__).resolve().parents[2]
LISTINGS = ROOT / "target" / "site-listings"
JAVADOC = "target/reports/apidocs"
LINK = re.compile(r"\]\((?!https?:|#)([^)#]+)(#[^)]*)?\)")
FENCE = re.compile(r"(^```.*?^```$)", re.MULTILINE | re.DOTALL)
LOG = logging.getLogger("mkdocs.pages")


def on_files(files: Files, config: Any) -> Files:
    """Adds the pages and the Javadoc that nav names, and all files that the pages link to."""

    def add(path: str, folder: Path, site_path: str = "") -> None:
        file = File(site_path or path, str(folder), config["site_dir"], use_directory_urls=False)
        file.abs_src_path = str(folder / path)
        files.append(file)

    named = list(paths_in(config["nav"]))
    for module in (path.split("/")[1] for path in named if path.startswith("api/")):
        folder = javadoc_of(module)
        for file in folder.rglob("*.*"):
            if file.suffix != ".md":
                add(str(file.relative_to(folder)), folder, f"api/{module}/{file.relative_to(folder)}")
    for page in (ROOT / "docs").rglob("*.md"):
        if str(page.relative_to(ROOT)) not in named:
            LOG.warning("a page is missing in the nav of mkdocs.yml: page=%s", page)

    waiting = [path for path in named if path.endswith(".md")]
    while waiting:
        path = waiting.pop()
        shown = shown_as(path)
        # MkDocs reports a link whose file was not added.
        if files.get_file_from_path(shown) or not (ROOT / path).is_file():
            continue
        if shown != path:
            write_listing(path, LISTINGS / shown)
        add(shown, ROOT if shown == path else LISTINGS)
        if path.endswith(".md"):
            waiting += [target_of(path, link[1]) for link in LINK.finditer(FENCE.sub("", (ROOT / path).read_text("utf-8")))]
    return files


def on_page_markdown(markdown: str, page: Page, config: Any, files: Files) -> str:
    """Adapts the text between the fenced blocks."""
    path = page.file.src_uri

    def relink(link: re.Match[str]) -> str:
        shown = shown_as(target_of(path, link[1]))
        return f"]({os.path.relpath(shown, os.path.dirname(path) or '.')}{link[2] or ''})"

    def adapt(text: str) -> str:
        # In a numbered list, GitHub needs three spaces, and MkDocs four.
        return re.sub(r"(?m)^(?=( {3}| {7})\S)", " ", LINK.sub(relink, text))

    return "".join(part if part.startswith("```") else adapt(part) for part in FENCE.split(markdown))


def on_post_build(config: Any) -> None:
    """Keeps source files and reports out of the search."""
    file = Path(config["site_dir"], "search", "search_index.json")
    index = json.loads(file.read_text("utf-8"))
    index["docs"] = [entry for entry in index["docs"] if not re.match(r"source/|results/\w+/", entry["location"])]
    file.write_text(json.dumps(index), "utf-8")


def paths_in(nav: Any) -> Iterator[str]:
    if isinstance(nav, str):
        yield nav
    else:
        for entry in nav.values() if isinstance(nav, dict) else nav:
            yield from paths_in(entry)


def target_of(page: str, link: str) -> str:
    return os.path.normpath(os.path.join(os.path.dirname(page), link))


def javadoc_of(module: str) -> Path:
    """Returns the folder with the Javadoc of the module balsa-MODULE."""
    return next(ROOT.glob(f"*/{module}/{JAVADOC}"), ROOT / module / JAVADOC)


def shown_as(path: str) -> str:
    """Returns the file of the site that stands for a file of the repository."""
    if path.endswith((".md", ".png", ".svg")):
        return path
    source = re.fullmatch(r"(\w+)/(\w+)/src/main/java/(.*)\.java", path)
    # The Javadoc of core also describes its parts.
    for module in (source[1], source[2]) if source else ():
        if (javadoc_of(module) / f"{source[3]}.html").is_file():
            return f"api/{module}/{source[3]}.html"
    # Web servers hide folders such as .github.
    return f"source/{path.lstrip('.')}.md"


def write_listing(path: str, listing: Path) -> None:
    text = (ROOT / path).read_text("utf-8")
    listing.parent.mkdir(parents=True, exist_ok=True)
    head = f"# {Path(path).name}\n\n`{path}`"
    listing.write_text(f"{head}\n\n```{Path(path).suffix[1:]}\n{text}```\n", "utf-8")
