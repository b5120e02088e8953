// Draws the charts of the page from its embedded JSON. Colours come from the style sheet, which has separate ones for light pages, dark
// pages and paper. A chart is drawn again if its colours or its width change.
(function () {
  "use strict";
  const charts = JSON.parse(document.getElementById("charts").textContent);
  const drawn = [];
  const FONT = "11px system-ui, sans-serif";
  const AXIS_NAME = 15;
  const VALUE_AXIS = 58;
  const LAST_LABEL = 30;
  const LONGEST_LABEL = 18;
  const MARK_ROWS = [14, 28, 42, 56];

  const color = name => getComputedStyle(document.documentElement).getPropertyValue(name).trim();

  const ruler = Object.assign(document.createElement("canvas").getContext("2d"), { font: FONT });
  const widthOf = text => ruler.measureText(text).width;

  // Shortens a long label in the middle, because names often differ only at one end.
  const short = label => label.length > LONGEST_LABEL ? label.slice(0, LONGEST_LABEL / 2 - 1) + "…" + label.slice(-LONGEST_LABEL / 2) : label;

  function milliseconds(value, digits = 3) {
    if (value == null) return "";
    if (value < 0.995) return Number((value * 1000).toPrecision(digits)) + " µs";
    if (value < 1000) return Number(value.toPrecision(digits)) + " ms";
    return Number((value / 1000).toPrecision(digits)) + " s";
  }

  const count = value => value == null ? "" : value.toLocaleString("en");
  const seconds = value => count(value) + " s";

  // The argument is 1 / (1 - p): 1 means 0%, 10 means 90%, 100 means 99%.
  function percentile(oneIn) {
    if (oneIn == null) return "";
    const percent = 100 - 100 / oneIn;
    return Number(percent.toFixed(Math.max(0, Math.ceil(Math.log10(oneIn))))) + "%";
  }

  // Returns the values with a line and a label on a logarithmic axis: each decade, and values between them if there are few decades.
  function logSplits(plot, axis, min, max) {
    const reach = Math.log10(max / min);
    const leads = reach > 2.2 ? [1] : reach > 1.2 ? [1, 3] : reach > 0.7 ? [1, 2, 5] : [1, 1.5, 2, 3, 4, 5, 7];
    const splits = [];
    for (let decade = Math.floor(Math.log10(min)); decade <= Math.log10(max); decade++) {
      for (const lead of leads) {
        const value = Number((lead * Math.pow(10, decade)).toPrecision(2));
        if (value >= min && value <= max) {
          splits.push(value);
        }
      }
    }
    return splits;
  }

  // Returns the labelled percentiles, as many as fit. Decades come first; the median is labelled only if there is space left.
  function percentileSplits(plot, axis, min, max) {
    const decade = (plot.width - VALUE_AXIS - LAST_LABEL) / Math.log10(max / min);
    const labels = [];
    for (const value of [1, 10, 100, 1e3, 1e4, 1e5, 1e6, 2]) {
      const at = decade * Math.log10(value / min);
      const half = 3.5 * percentile(value).length + 2;
      if (value >= min && value <= max && labels.every(label => Math.abs(label.at - at) > label.half + half)) {
        labels.push({ value, at, half });
      }
    }
    return labels.map(label => label.value).sort((one, other) => one - other);
  }

  // Formats a number for the small space beside an axis.
  function plain(value, digits = 3) {
    if (value == null) return "";
    const [unit, letter] = [[1e9, "G"], [1e6, "M"], [1e3, "k"]].find(([size]) => value >= Math.max(1e5, size)) || [1, ""];
    const shown = Number((value / unit).toPrecision(value / unit < 1000 ? digits : digits + 1));
    return shown.toLocaleString("en", { maximumFractionDigits: 20 }) + letter;
  }

  const latency = { log: true, format: milliseconds, splits: logSplits };

  const kinds = {
    percentiles: {
      lessIsBetter: true, height: 320, palette: null,
      x: { log: true, format: percentile, splits: percentileSplits }, y: latency,
    },
    layers: {
      height: 230, palette: null,
      x: { log: true, format: percentile, splits: percentileSplits }, y: latency,
    },
    knee: {
      lessIsBetter: true, height: 320, palette: ["--s0", "--s4"], points: true,
      x: { log: true, format: value => count(value) + "/s", splits: logSplits }, y: latency,
    },
    scatter: {
      height: 230, palette: ["--s0"], dots: true,
      x: { name: "kill", beyond: 0.5, format: value => Number.isInteger(value) ? count(value) : "" },
      y: { format: (value, digits) => plain(value, digits) + " s", fromZero: true },
    },
    rates: {
      lessIsBetter: true, height: 320, palette: ["--s0", "--s1", "--s4"], points: true,
      x: { log: true, format: value => count(value) + "/s" }, y: latency,
    },
    time: {
      height: 228, eventful: true, palette: ["--s0", "--s1", "--s4"],
      x: { format: seconds }, y: latency,
    },
    acknowledgements: {
      height: 220, palette: ["--s0"], fill: true, stepped: true,
      x: { format: seconds }, y: { format: plain, fromZero: true },
    },
    collection: {
      height: 260, palette: ["--s0"], stepped: true, spans: true,
      x: { format: seconds }, y: { format: plain, fromZero: true },
    },
    order: {
      lessIsBetter: true, height: 190, palette: ["--s0", "--s1"], dots: true,
      x: { name: "fork", format: count }, y: { format: plain, adapts: true },
    },
    pressure: {
      height: 110, palette: ["--s4", "--s5", "--s3"], spanGaps: true,
      x: { name: "fork", format: count }, y: { format: value => Math.round(value) + "%", range: [0, 100] },
    },
    warmup: {
      height: 338, palette: ["--s0"], faint: true, shaded: true,
      x: { name: "iteration", from: 1, format: value => Number.isInteger(value) ? count(value) : "" }, y: { format: plain, adapts: true },
    },
    cumulative: {
      height: 260, palette: null,
      x: { name: "time", log: true, format: milliseconds, splits: logSplits }, y: { format: value => Math.round(value) + "%", range: [0, 100] },
    },
    parameter: {
      height: 240, palette: null, marked: true, spanGaps: true,
      x: { name: "parameter", from: 0.5, beyond: 0.5, format: count }, y: { format: plain, adapts: true },
    },
    groups: {
      height: 240, palette: null, points: true,
      x: { name: "groups", log: true, format: count }, y: { format: plain, adapts: true, zeros: true },
    },
    history: {
      height: 210, palette: ["--s0"], marked: true, band: true,
      x: { name: "commit", from: 0.5, beyond: 0.5, format: count }, y: { format: plain, adapts: true, zeros: true },
    },
  };

  const palette = chart => kinds[chart.kind].palette || ["--s0", "--s1", "--s2", "--s3", "--s4", "--s5"];

  function linesOf(chart) {
    return plot => {
      const context = plot.ctx;
      const ratio = devicePixelRatio || 1;
      const { left, top, width, height } = plot.bbox;
      context.save();
      context.strokeStyle = context.fillStyle = color("--limit");
      context.lineWidth = 1.5 * ratio;
      context.font = 11 * ratio + "px system-ui, sans-serif";
      context.textBaseline = "bottom";
      context.setLineDash([6 * ratio, 4 * ratio]);
      context.beginPath();
      if (chart.limit != null) {
        const y = plot.valToPos(chart.limit, "y", true);
        if (y >= top && y <= top + height) {
          context.moveTo(left, y);
          context.lineTo(left + width, y);
          if (!kinds[chart.kind].eventful) {
            const atLeft = chart.kind === "rates";
            context.textAlign = atLeft ? "left" : "right";
            context.fillText("limit " + milliseconds(chart.limit), atLeft ? left + 4 * ratio : left + width - 4 * ratio, y - 3 * ratio);
          }
        }
      }
      const taken = [];
      chart.marks.forEach((mark, i) => {
        const x = plot.valToPos(mark.x, "x", true);
        context.moveTo(x, top);
        context.lineTo(x, top + height);
        // The word takes the first free place beside its line. The first word prefers the left side, which leaves the right to the next.
        const length = context.measureText(mark.word).width;
        const sides = [x - 5 * ratio - length, x + 5 * ratio].map(from => Math.max(left, Math.min(from, left + width - length)));
        const place = MARK_ROWS.flatMap(row => (i === 0 ? sides : [...sides].reverse()).map(from => ({ row, from, until: from + length })))
          .find(one => taken.every(other => other.row !== one.row || other.until + 8 * ratio < one.from || one.until + 8 * ratio < other.from));
        if (place) {
          taken.push(place);
          context.textAlign = "left";
          context.fillText(mark.word, place.from, top + place.row * ratio);
        }
      });
      context.stroke();
      context.restore();
    };
  }

  // Events are drawn above the chart, with one row per kind. Events that touch form one bar, so they hide no data.
  const eventRows = { ELECTION: "--s3", COLLECTION: "--s2", SLOW_SYNC: "--s5", SNAPSHOT: "--s1", SEGMENT: "--s0", PAUSE: "--s4" };
  const eventRowHeight = 6;

  function eventsOf(chart) {
    return plot => {
      const context = plot.ctx;
      const ratio = devicePixelRatio || 1;
      const { left, top, width } = plot.bbox;
      const tones = Object.values(eventRows).map(color);
      const rows = Object.keys(eventRows);
      context.save();
      for (const event of chart.events) {
        const row = rows.indexOf(event.kind);
        const from = Math.max(left, plot.valToPos(event.from, "x", true));
        const until = Math.min(left + width, plot.valToPos(event.until, "x", true));
        const y = top - (rows.length - row) * eventRowHeight * ratio;
        context.fillStyle = tones[row];
        context.fillRect(from, y, Math.max(2 * ratio, until - from), (eventRowHeight - 2) * ratio);
      }
      context.restore();
    };
  }

  // Uses as many digits as necessary to show the step between neighbouring labels, if the format allows it.
  function labelsOf(format, splits) {
    const values = splits.filter(value => value != null);
    const step = Math.min(...values.slice(1).map((value, i) => value - values[i]));
    let digits = 3;
    while (digits < 15 && values.some(value => Math.abs(Number(value.toPrecision(digits)) - value) > step / 100)) {
      digits++;
    }
    return splits.map(value => value == null ? "" : format(value, digits));
  }

  function axis(kind) {
    return {
      stroke: color("--soft"), grid: { stroke: color("--grid"), width: 1 }, ticks: { stroke: color("--line"), width: 1, size: 4 },
      font: FONT,
      values: (plot, splits) => labelsOf(kind.format, splits),
      ...(kind.splits ? { splits: kind.splits, filter: (plot, splits) => splits } : {}),
    };
  }

  // Leaves out each label of the x axis that would touch the one before it, or reach beyond the chart.
  const spaced = labels => (plot, splits) => {
    let free = 0;
    return labels(plot, splits).map(label => short(String(label ?? ""))).map((label, i) => {
      const middle = plot.bbox.left / (devicePixelRatio || 1) + plot.valToPos(splits[i], "x");
      const half = widthOf(label) / 2;
      if (!label || middle - half < free || middle + half > plot.width) {
        return "";
      }
      free = middle + half + 6;
      return label;
    });
  };

  // Charts of loads over time have the same scale, so that they can be compared visually.
  function valueRange(chart) {
    let low = Infinity;
    let high = 0;
    for (const other of charts) {
      if (other === chart || (chart.kind === "time" && other.kind === "time")) {
        for (const value of [other.limit, ...other.series.flatMap(series => series.y)]) {
          if (value != null && value > 0) {
            low = Math.min(low, value);
            high = Math.max(high, value);
          }
        }
      }
    }
    return [low, high];
  }

  function valueScale(chart) {
    const y = kinds[chart.kind].y;
    const zero = y.zeros && chart.series.some(series => series.y.some(value => value != null && value <= 0));
    if (y.fromZero || zero) return { range: (plot, min, max) => [0, max * 1.2 || 1] };
    if (y.range) return { range: () => y.range };
    const [low, high] = valueRange(chart);
    return y.adapts && high < 4 * low
      ? { range: () => [low - 0.08 * (high - low || low), high + 0.08 * (high - low || low)] }
      : { distr: 3, range: () => [low * 0.8, high * 1.25] };
  }

  // A value under the cursor has more digits than a label, unless it is a latency from a histogram.
  const exact = (kind, value) => kind.y.format(value, kind.y === latency ? 3 : 5);

  // A chart with a faint line for each fork has no legend. It shows the range of their values at the cursor.
  function rangeAtCursor(chart, readout) {
    const kind = kinds[chart.kind];
    return plot => {
      const at = plot.cursor.idx;
      const values = chart.series.map(series => series.y[at]).filter(value => value != null);
      readout.textContent = values.length === 0 ? ""
        : `${kind.x.name} ${kind.x.format(chart.x[at])}: ${exact(kind, Math.min(...values))} to ${exact(kind, Math.max(...values))}`;
    };
  }

  function lineStyle(kind, series, tone, edge) {
    return {
      label: series.name, stroke: tone, width: edge ? 0 : kind.faint ? 1 : 2, spanGaps: Boolean(kind.spanGaps), ...(kind.faint ? { alpha: 0.45 } : {}),
      points: { show: Boolean(kind.points || kind.dots || (kind.marked && !edge)), size: kind.dots ? 6 : 7, fill: tone },
      value: (plot, value) => value == null ? "" : exact(kind, value), ...(edge ? { class: "edge" } : {}),
      ...(kind.fill ? { fill: tone + "30" } : {}),
      ...(kind.dots ? { paths: () => null } : {}),
      ...(kind.stepped ? { paths: uPlot.paths.stepped({ align: 1 }) } : {}),
    };
  }

  // Shades the area before the first mark, behind the lines.
  function shade(chart) {
    return plot => {
      if (chart.marks.length > 0) {
        const { left, top, height } = plot.bbox;
        plot.ctx.fillStyle = color("--grid");
        plot.ctx.fillRect(left, top, plot.valToPos(chart.marks[0].x, "x", true) - left, height);
      }
    };
  }

  // Shades the times of all events, behind the lines.
  function spans(chart) {
    return plot => {
      const { top, height } = plot.bbox;
      plot.ctx.fillStyle = color("--s2") + "30";
      for (const event of chart.events) {
        const [from, until] = [event.from, event.until].map(x => Math.round(plot.valToPos(x, "x", true)));
        plot.ctx.fillRect(from, top, until - from, height);
      }
    };
  }

  function draw(chart, target) {
    const kind = kinds[chart.kind];
    const colors = palette(chart);
    const lowest = kind.x.log ? chart.x[0] : kind.x.from || 0;
    const highest = lastX(chart);
    const yScale = valueScale(chart);
    const yKind = kind.y.adapts && yScale.distr === 3 ? { ...kind.y, splits: logSplits } : kind.y;
    const xFormat = chart.labels.length === 0 ? kind.x.format : value => chart.labels[value - 1] || "";
    const isEdge = i => Boolean(kind.band) && i > 0;
    const axisName = kind.x.name || (kind.x.format === percentile ? "percentile" : "");
    const options = {
      width: target.clientWidth, height: kind.height + (axisName ? AXIS_NAME : 0),
      legend: { show: !kind.faint, live: true },
      cursor: { drag: { x: false, y: false }, points: { size: 6 } },
      scales: {
        x: { time: false, distr: kind.x.log ? 3 : 1, range: () => kind.points ? [lowest * 0.85, highest * 1.2] : [lowest, highest + (kind.x.beyond || 0)] },
        y: yScale,
      },
      axes: [{ ...axis({ ...kind.x, format: xFormat }), size: 32, ...(axisName ? { label: axisName, labelSize: AXIS_NAME, labelGap: 0, labelFont: FONT } : {}) },
        { ...axis(yKind), size: (plot, labels) => Math.max(VALUE_AXIS, ...(labels ?? []).map(label => Math.ceil(widthOf(label)) + 12)) }],
      series: [{ label: axisName || (kind.points ? "rate" : "time"), value: (plot, value) => value == null ? "" : xFormat(value) }]
        .concat(chart.series.map((series, i) => lineStyle(kind, series, (series.color && color(series.color)) || color(colors[i % colors.length]), isEdge(i)))),
      ...(kind.band && chart.series.length === 3 ? { bands: [{ series: [2, 3], fill: color(colors[0]) + "30" }] } : {}),
      hooks: {
        ...(kind.shaded ? { drawClear: [shade(chart)] } : {}),
        ...(kind.faint ? { setCursor: [rangeAtCursor(chart, target.nextElementSibling)] } : {}),
        ...(kind.spans ? { drawClear: [spans(chart)] } : {}),
        draw: kind.eventful ? [linesOf(chart), eventsOf(chart)] : [linesOf(chart)],
      },
      // Leaves space for the events above the chart, and for the last label on the right.
      padding: [kind.eventful ? (Object.keys(eventRows).length + 1) * eventRowHeight : null, kind.x.format === percentile ? LAST_LABEL : null, null, null],
    };
    if (!kind.palette) {
      // Dashes distinguish the lines that must repeat a colour.
      options.series.slice(1 + colors.length).forEach(series => { series.dash = [6, 4]; });
    }
    if (kind.points && !kind.x.splits) {
      options.axes[0].splits = () => chart.x;
      options.axes[0].filter = (plot, splits) => splits;
    }
    options.axes[0].values = spaced(options.axes[0].values);
    return new uPlot(options, [chart.x, ...chart.series.map(series => series.y)], target);
  }

  // The x axis of percentile curves ends with the last value of any curve.
  function lastX(chart) {
    let last = 0;
    for (const series of chart.series) {
      for (let i = series.y.length - 1; i > last; i--) {
        if (series.y[i] != null) {
          last = i;
        }
      }
    }
    return chart.x[kinds[chart.kind].x.format === percentile ? last : chart.x.length - 1];
  }

  // Draws the charts that are new or have changed their width. A folded chart waits until it is opened.
  function drawVisible() {
    const due = drawn.filter(({ plot, target }) => !target.closest("details:not([open])") && target.clientWidth !== (plot?.width ?? 0));
    for (const entry of due) {
      entry.plot?.destroy();
      entry.plot = draw(entry.chart, entry.target);
    }
  }

  function drawAll() {
    for (const entry of drawn) {
      entry.plot?.destroy();
      entry.plot = null;
    }
    drawVisible();
  }

  // Lets the arrow keys, Home and End move the cursor from value to value.
  function addKeys(entry) {
    const { chart, target } = entry;
    const stops = [...chart.x.keys()].filter(i => chart.x[i] !== chart.x[i - 1] && chart.series.some(series => series.y[i] != null));
    let at = -1;
    Object.assign(target, { tabIndex: 0, role: "group", ariaLabel: chart.title + "; the arrow keys show the values" });
    target.addEventListener("keydown", event => {
      const next = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: stops.length - 1 }[event.key];
      if (next !== undefined && stops.length > 0 && !event.altKey && !event.metaKey) {
        event.preventDefault();
        at = Math.max(0, Math.min(stops.length - 1, next));
        target.ariaLive = "polite";
        entry.plot.setCursor({ left: Math.max(0, entry.plot.valToPos(chart.x[stops[at]], "x")), top: 0 });
      }
    });
    target.addEventListener("blur", () => {
      target.ariaLive = "off";
      entry.plot?.setCursor({ left: -10, top: -10 });
    });
  }

  // Fills the page's empty nav element with a link to each visible section. A heading may give a shorter name in data-short.
  function addNavigation() {
    const bar = document.querySelector("nav.sections");
    const headings = [...document.querySelectorAll("main > section > h2")].filter(heading => bar && heading.offsetParent);
    for (const heading of headings) {
      const link = bar.appendChild(document.createElement("a"));
      link.textContent = heading.dataset.short || heading.textContent;
      link.href = "#" + (heading.parentElement.id ||= link.textContent.toLowerCase().replace(/\W+/g, "-"));
    }
  }

  for (const chart of charts) {
    const figure = document.createElement("figure");
    const caption = document.createElement("figcaption");
    caption.textContent = chart.title + (kinds[chart.kind].lessIsBetter ? "; less is better" : "");
    const target = document.createElement("div");
    figure.dataset.kind = chart.kind;
    figure.append(caption, target);
    if (kinds[chart.kind].faint) {
      figure.append(Object.assign(document.createElement("p"), { className: "readout", ariaLive: "polite" }));
    }
    document.querySelector(`[data-group="${chart.group}"]`).append(figure);
    drawn.push({ chart, target, plot: null });
    addKeys(drawn.at(-1));
  }
  for (const group of document.querySelectorAll(".charts")) {
    if (group.childElementCount === 0) {
      const section = group.closest("section");
      group.remove();
      // Remove a section without charts, because its text only explains them.
      if (!section.querySelector("figure, table, svg, .charts, .empty")) {
        section.remove();
      }
    }
  }
  addNavigation();
  drawAll();
  let pending = 0;
  addEventListener("resize", () => {
    clearTimeout(pending);
    pending = setTimeout(drawVisible, 150);
  });
  addEventListener("toggle", drawVisible, true);
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", drawAll);
  matchMedia("print").addEventListener("change", drawAll);
  document.documentElement.dataset.charts = String(drawn.length);
})();
