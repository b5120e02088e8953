package io.balsa.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks the rules for every HTML page. Its scripts run, and it fits the window. All of it is readable in light and in dark colours. No
 * figure or heading is split when the page is printed.
 */
public final class PageCheck {
    /** Finds elements that extend beyond the window, or that need horizontal scrolling. */
    private static final String TOO_WIDE = """
            [...document.querySelectorAll("html, body *")]
                .filter(element => element.scrollWidth > element.clientWidth + 1 && element.clientWidth > 0
                    && (element === document.documentElement || getComputedStyle(element).overflowX !== "visible"))
                .map(element => element.tagName + "." + element.className + ": " + element.scrollWidth + " > " + element.clientWidth)
            """;

    /**
     * Finds texts and canvas charts whose contrast with the background is below 3 to 1. This is the minimum for large text in the Web
     * Content Accessibility Guidelines 2.1, section 1.4.3. In a chart, a hundred pixels must have this contrast.
     */
    private static final String UNREADABLE = """
            (() => {
              const linear = part => part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4;
              const luminance = ([red, green, blue]) =>
                0.2126 * linear(red / 255) + 0.7152 * linear(green / 255) + 0.0722 * linear(blue / 255);
              const contrast = (one, other) => (Math.max(one, other) + 0.05) / (Math.min(one, other) + 0.05);
              const parts = color => color.match(/[\\d.]+/g).map(Number);
              const behind = element => {
                const back = parts(getComputedStyle(element).backgroundColor);
                return back.length === 3 ? luminance(back) : element.parentElement ? behind(element.parentElement) : 1;
              };
              const isText = element => element.getClientRects().length > 0 && getComputedStyle(element).visibility === "visible"
                && [...element.childNodes].some(node => node.nodeType === Node.TEXT_NODE && node.data.trim() !== "");
              const ink = element => getComputedStyle(element)[element instanceof SVGElement ? "fill" : "color"];
              const isBlank = canvas => {
                const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext("2d", { willReadFrequently: true });
                copy.drawImage(canvas, 0, 0);
                const points = copy.getImageData(0, 0, canvas.width, canvas.height).data;
                const back = behind(canvas);
                let seen = 0;
                for (let i = 0; i < points.length && seen < 100; i += 4) {
                  if (points[i + 3] > 200 && contrast(luminance(points.subarray(i, i + 3)), back) >= 3) seen++;
                }
                return seen < 100;
              };
              return [...document.body.querySelectorAll("*:not(canvas), figure canvas")]
                .filter(element => element instanceof HTMLCanvasElement ? isBlank(element)
                  : isText(element) && contrast(luminance(parts(ink(element))), behind(element)) < 3)
                .map(element => element.tagName + "." + (element.getAttribute("class") || element.id) + ": " + element.textContent.trim());
            })()
            """;

    /** Covers each figure and each heading with a link. In a PDF, a link is one rectangle, or two if a page break splits it. */
    private static final String MARK_FIGURES = """
            [...document.querySelectorAll("figure, h2, h3")].filter(figure => figure.getClientRects().length > 0).map((figure, i) => {
              figure.style.position = "relative";
              const mark = figure.appendChild(document.createElement("a"));
              mark.href = "figure:" + i;
              mark.style = "position: absolute; inset: 0";
              return mark.href;
            })
            """;

    /** A link that is one inch long. It is shorter on paper if the page was shrunk to fit an element that is too wide. */
    private static final String MARK_INCH = """
            (() => {
              const mark = document.createElement("a");
              mark.href = "inch:";
              mark.style = "display: block; width: 96px; height: 1px";
              document.body.prepend(mark);
            })()
            """;

    private static final Pattern MARK = Pattern.compile(
            "/Rect \\[([\\d.-]+) [\\d.-]+ ([\\d.-]+) [\\d.-]+]\\s[^>]*/URI \\(((?:figure|inch):\\d*)\\)");

    private static final double INCH = 72;

    private PageCheck() {}

    /** Fails unless all of it holds. */
    public static void check(final Browser browser) throws IOException {
        assertThat(browser.complaints()).as("complaints").isEmpty();
        for (final String scheme : List.of("light", "dark")) {
            browser.prefer(scheme);
            assertThat(texts(browser.evaluate(TOO_WIDE)))
                    .as("too wide, " + scheme)
                    .isEmpty();
            assertThat(texts(browser.evaluate(UNREADABLE)))
                    .as("not to be read, " + scheme)
                    .isEmpty();
        }
        checkPrinted(browser);
        assertThat(browser.complaints()).as("complaints").isEmpty();
    }

    private static void checkPrinted(final Browser browser) throws IOException {
        final List<String> figures = texts(browser.evaluate(MARK_FIGURES));
        browser.evaluate(MARK_INCH);
        final List<String> printed = new ArrayList<>();
        final Matcher marks = MARK.matcher(browser.print());
        while (marks.find()) {
            if (marks.group(3).equals("inch:")) {
                assertThat(Double.parseDouble(marks.group(2)) - Double.parseDouble(marks.group(1)))
                        .as("an inch on paper, in points")
                        .isGreaterThan(INCH - 1);
            }
            printed.add(marks.group(3));
        }
        assertThat(printed)
                .as("figures and headings on paper, one that is cut twice")
                .contains("inch:")
                .hasSize(figures.size() + 1)
                .containsAll(figures);
    }

    private static List<String> texts(final JsonNode array) {
        final List<String> texts = new ArrayList<>();
        array.forEach(text -> texts.add(text.asText()));
        return texts;
    }
}
