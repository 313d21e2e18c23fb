import { colours, onLook, scale } from './colours.js';

/** The client side of `CityChart`: a time series or bar chart. The page also gives the numbers as text. */
class CityChart extends HTMLElement {
  #told = {};

  /** @param news the changed properties: language, zone, unit, categories, series, threshold */
  async tell(news) {
    if (this.life && Object.keys(news).length === 0) return;
    Object.assign(this.#told, news);
    const { init } = await window.chanceryLibraries.charts();
    if (!this.isConnected) return;
    if (!this.life) {
      this.life = new AbortController();
      const sizes = new ResizeObserver(() => this.#draw(init));
      sizes.observe(this);
      this.life.signal.addEventListener('abort', () => sizes.disconnect());
      onLook(() => this.#draw(init), this.life.signal);
    }
    this.#draw(init);
  }

  disconnectedCallback() {
    this.life?.abort();
    this.chart?.dispose();
    this.life = this.chart = undefined;
  }

  #draw(init) {
    if (this.clientWidth === 0 || this.clientHeight === 0) return;
    this.chart ??= init(this, null, { renderer: 'svg' });
    this.chart.resize();
    this.chart.setOption(this.#option(), { replaceMerge: ['series'] });
  }

  #option() {
    const { language, zone, unit, categories, series, threshold } = this.#told;
    const c = colours(this, ['ink', 'ink-soft', 'line', 'line-soft', 'paper', 'blue', 'red', 'grade-none', 'amber']);
    const k = scale();
    const type = { color: c['ink-soft'], fontSize: 12 * k, fontFamily: getComputedStyle(this).fontFamily };
    const number = (value) => value.toLocaleString(language, { maximumFractionDigits: Math.abs(value) < 1 ? 3 : Math.abs(value) < 100 ? 1 : 0 });
    const time = (at, second) =>
      new Date(at).toLocaleTimeString(language, { hour: '2-digit', minute: '2-digit', second, hourCycle: 'h23', timeZone: zone });
    const amounts = { type: 'value', splitNumber: 3, axisLabel: { ...type, formatter: number, hideOverlap: true }, splitLine: { lineStyle: { color: c['line-soft'] } } };
    const along = { axisTick: { show: false }, axisLine: { lineStyle: { color: c.line } } };
    const tones = [c.blue, c['grade-none'], c.amber];
    const legend = series.length > 1 && series.length <= tones.length;
    // device names are long, so one per line
    const above = legend ? (categories.length > 0 ? 1 : series.length) * 18 * k + 6 * k : 0;
    const common = {
      animation: false,
      legend: { show: legend, orient: categories.length > 0 ? 'horizontal' : 'vertical', itemGap: (categories.length > 0 ? 12 : 5) * k, top: 0, left: 0, padding: 0, textStyle: type, itemWidth: 14 * k, itemHeight: 8 * k, selectedMode: false },
      grid: { left: 2, right: 14 * k, top: above + 10 * k, bottom: 2, outerBoundsMode: 'same' },
      // not rendered as HTML, because entity names are untrusted
      tooltip: { trigger: 'axis', renderMode: 'richText', confine: true, backgroundColor: c.paper, borderColor: c.line, textStyle: { ...type, color: c.ink }, valueFormatter: (value) => `${number(value)} ${unit}` },
    };
    if (categories.length > 0) {
      return {
        ...common,
        grid: { ...common.grid, right: 40 * k, top: above },
        xAxis: { ...amounts, show: false },
        yAxis: { ...along, type: 'category', data: categories, inverse: true, axisLabel: { ...type, color: c.ink, interval: 0, width: 120 * k, overflow: 'truncate' } },
        series: series.map(({ name, points }, index) => ({
          name,
          type: 'bar',
          data: points.map(({ value }) => value),
          color: tones[index % tones.length],
          barMaxWidth: 10 * k,
          barGap: '30%',
          label: { ...type, show: true, position: 'right', formatter: ({ value }) => number(value) },
        })),
      };
    }
    const limit = threshold.map(({ value, name }) => ({ yAxis: value, label: { ...type, color: c.red, position: 'insideStartTop', formatter: name } }));
    const highest = Math.max(...series.flatMap(({ points }) => points.map(({ value }) => value)));
    return {
      ...common,
      xAxis: { ...along, type: 'time', splitNumber: 3, axisLabel: { ...type, hideOverlap: true, formatter: (at) => time(at) }, axisPointer: { label: { formatter: ({ value }) => time(value, '2-digit') } } },
      yAxis: { ...amounts, max: threshold[0]?.value > highest ? threshold[0].value : null },
      series: series.map(({ name, points }, index) => ({
        name,
        type: 'line',
        color: tones[index % tones.length],
        lineStyle: { width: 2 * k, type: ['solid', 'dashed', 'dotted'][index % 3] },
        areaStyle: series.length === 1 ? { opacity: 0.1 } : undefined,
        symbol: points.length === 1 ? 'circle' : 'none',
        showAllSymbol: true,
        data: points.map(({ at, value, doubted }) =>
          doubted ? { value: [at, value], symbol: 'emptyDiamond', symbolSize: 9 * k, itemStyle: { color: c.red } } : [at, value]),
        markLine: { silent: true, symbol: 'none', lineStyle: { color: c.red, width: k }, data: index === 0 ? limit : [] },
      })),
    };
  }
}

customElements.define('city-chart', CityChart);
