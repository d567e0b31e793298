/* 代表之家 charts.js — draws each chart from the table behind it: ink axes, values printed, hatch
   beside colour, nothing moves. The table is the truth; without this file it is still there. */
(function () {
  "use strict";
  if (!window.echarts) return;
  var HATCH = [
    [1, 0, 3, 4, 45],
    [1, 0, 2, 3, -45],
    [1, 0, 1, 4, 0],
    [2, 2, 2, 2, 45],
  ];
  var NARROW = 0.06; /* of the longest bar: a part has no room for its number */
  var root = document.documentElement,
    charts = [];

  function token(name) {
    return getComputedStyle(root).getPropertyValue(name).trim();
  }
  function colours() {
    return ["--c1", "--c2", "--c4", "--c3", "--c5", "--c-ghost"].map(token);
  }
  function large() {
    return root.getAttribute("data-size") === "elder" ? 18 : 13;
  }

  function texts(cells) {
    return Array.from(cells, function (cell) {
      return cell.textContent.trim();
    });
  }
  function read(figure) {
    var table = figure.querySelector("table");
    return {
      heads: texts(table.querySelectorAll("thead th")),
      rows: Array.from(table.querySelectorAll("tbody tr"), function (row) {
        return {
          name: row.querySelector("th").textContent.trim(),
          values: texts(row.querySelectorAll("td")).map(Number),
        };
      }),
    };
  }

  function names(data, more) {
    return Object.assign(
      {
        type: "category",
        data: data,
        axisTick: { show: false },
        axisLine: { lineStyle: { color: token("--line-2") } },
        axisLabel: { color: token("--ink-2"), fontSize: large(), interval: 0, hideOverlap: true },
      },
      more,
    );
  }
  function numbers(more) {
    return Object.assign(
      {
        type: "value",
        minInterval: 1,
        splitNumber: 3,
        splitLine: { lineStyle: { color: token("--line") } },
        axisLabel: { color: token("--ink-2"), fontSize: large() },
      },
      more,
    );
  }
  function printed(position, more) {
    return Object.assign(
      { show: true, position: position, color: token("--ink"), fontSize: large(), fontWeight: 600 },
      more,
    );
  }
  function base(option) {
    return Object.assign(
      {
        animation: false,
        color: colours(),
        textStyle: { fontFamily: token("--font"), fontSize: large(), color: token("--ink-2") },
        grid: { left: 8, right: 28, top: 28, bottom: 8, containLabel: true },
      },
      option,
    );
  }
  function hatch(n) {
    if (!n) return { symbol: "none" };
    var h = HATCH[(n - 1) % HATCH.length];
    return {
      symbol: "rect",
      dashArrayX: [h[0], h[1]],
      dashArrayY: [h[2], h[3]],
      rotation: (h[4] * Math.PI) / 180,
      color: "rgba(255,255,255,.6)",
    };
  }

  var shapes = {
    line: function (said) {
      return base({
        xAxis: names(said.heads),
        yAxis: numbers(),
        series: said.rows.map(function (row, n) {
          var ghost = token("--ink-3");
          return n
            ? {
                name: row.name,
                type: "line",
                data: row.values,
                symbol: "none",
                itemStyle: { color: ghost },
                lineStyle: { width: 2, type: "dashed", color: ghost },
              }
            : {
                name: row.name,
                type: "line",
                data: row.values,
                symbol: "circle",
                symbolSize: 7,
                lineStyle: { width: 2.5 },
                label: printed("top", { backgroundColor: token("--surface"), padding: [1, 2] }),
                z: 3,
              };
        }),
      });
    },
    bar: function (said) {
      var rows = said.rows.slice().reverse(),
        palette = colours(),
        first = rows.length - 3;
      return base({
        grid: { left: 8, right: 48, top: 4, bottom: 4, containLabel: true },
        xAxis: numbers({ show: false }),
        yAxis: names(
          rows.map(function (row) {
            return row.name;
          }),
          {
            axisLine: { show: false },
            axisLabel: { color: token("--ink"), fontSize: large() + 1, interval: 0 },
          },
        ),
        series: [
          {
            type: "bar",
            barMaxWidth: 18,
            label: printed("right"),
            itemStyle: { borderRadius: 2 },
            data: rows.map(function (row, n) {
              return {
                value: row.values[0],
                itemStyle: { color: n >= first ? palette[0] : palette[5] },
              };
            }),
          },
        ],
      });
    },
    stack: function (said) {
      var rows = said.rows.slice().reverse();
      var sums = rows.map(function (row) {
        return row.values.reduce(function (sum, v) {
          return sum + v;
        }, 0);
      });
      var room = Math.max.apply(null, sums) * NARROW;
      var series = said.heads.map(function (head, n) {
        return {
          name: head,
          type: "bar",
          stack: "all",
          barMaxWidth: 28,
          itemStyle: { decal: hatch(n) },
          data: rows.map(function (row, at) {
            var v = row.values[n];
            return { value: v || null, label: { show: v > room && v < sums[at] } };
          }),
          label: printed("inside", { textBorderColor: token("--surface"), textBorderWidth: 3 }),
        };
      });
      /* the sum stands behind the bar, so that a part too narrow for its number is not misread */
      series.push({
        type: "bar",
        stack: "all",
        silent: true,
        label: printed("right"),
        data: sums.map(function (sum) {
          return { value: 0, label: { formatter: String(sum) } };
        }),
      });
      return base({
        grid: { left: 8, right: 48, top: 8, bottom: 4, containLabel: true },
        xAxis: numbers({ show: false }),
        yAxis: names(
          rows.map(function (row) {
            return row.name;
          }),
          {
            axisLine: { show: false },
            axisLabel: { color: token("--ink"), fontSize: large() + 1, interval: 0 },
          },
        ),
        series: series,
      });
    },
  };

  function keys(figure, said, shape) {
    var place = figure.querySelector("[data-keys-of]"),
      list =
        shape === "line"
          ? said.rows.map(function (row) {
              return row.name;
            })
          : shape === "stack"
            ? said.heads
            : [];
    place.textContent = "";
    list.forEach(function (name, n) {
      var one = document.createElement("span"),
        mark = document.createElement("i");
      mark.className = shape === "line" ? (n ? "k-dash" : "k-line") : "k-" + "abcdef".charAt(n % 6);
      one.append(mark, name);
      place.append(one);
    });
  }

  function draw(one) {
    var shape = one.figure.getAttribute("data-chart"),
      said = read(one.figure);
    keys(one.figure, said, shape);
    if (one.chart) one.chart.dispose();
    one.chart = window.echarts.init(one.plot, null, { renderer: "canvas" });
    one.chart.setOption(shapes[shape](said));
  }
  function drawAll() {
    charts.forEach(draw);
  }

  document.querySelectorAll("[data-chart]:not([data-empty])").forEach(function (figure) {
    charts.push({ figure: figure, plot: figure.querySelector(".plot"), chart: null });
  });
  drawAll();
  window.addEventListener("resize", function () {
    charts.forEach(function (one) {
      one.chart.resize();
    });
  });
  new MutationObserver(drawAll).observe(root, {
    attributes: true,
    attributeFilter: ["data-theme", "data-size"],
  });

  /* paper is white: draw in the light colours while it is printed */
  var theme = null;
  window.addEventListener("beforeprint", function () {
    theme = root.getAttribute("data-theme");
    if (theme) {
      root.removeAttribute("data-theme");
      drawAll();
    }
  });
  window.addEventListener("afterprint", function () {
    if (theme) root.setAttribute("data-theme", theme);
  });
})();
