package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Section;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.chancery.console.shell.LabelledField;
import org.chancery.features.city.console.dashboard.CityViewLocation.Param;

/** Selects the time for the map, alerts, cases and ledger, with a link back to live mode. */
class CityTimeBar extends Section {

    /** The slider's maximum range; other times must be typed. */
    private static final Duration MAX_SPAN = Duration.ofHours(24);

    /** While the journal is younger than this, a step is ten seconds instead of a minute. */
    private static final Duration FINE_STEP_SPAN = Duration.ofHours(1);

    private final DiffingContainer live = new DiffingContainer("city-live");
    private final ClientRenderedComponent slider = new ClientRenderedComponent("slider") {};
    private final LabelledField input;
    private final DiffingContainer ledger = new DiffingContainer("city-height");
    private transient Optional<Instant> shown = Optional.empty();

    CityTimeBar(CityFormatter formatter, Supplier<CityViewLocation> location) {
        addClassName("city-time");
        getElement().setAttribute("aria-label", formatter.t("city.time"));
        slider.getElement()
                .addEventListener("city-moment", event -> {
                    long second =
                            Math.clamp(event.getEventData().path("event.detail").asLong(0), 0, Integer.MAX_VALUE * 2L);
                    location.get()
                            .with(
                                    Param.AT,
                                    second == 0
                                            ? ""
                                            : Instant.ofEpochSecond(second).toString())
                            .navigate();
                })
                .addEventData("event.detail");
        input = LabelledField.textInput("city-moment", formatter.t("city.time.typed"), "");
        input.inputElement().setAttribute("type", "datetime-local");
        input.inputElement()
                .addEventListener(
                        "change",
                        change -> parseInput(formatter)
                                .ifPresent(at -> location.get()
                                        .with(Param.AT, at.toString())
                                        .navigate()))
                .debounce(700);
        add(live, slider, input, ledger);
    }

    private Optional<Instant> parseInput(CityFormatter formatter) {
        try {
            return CityViewLocation.parseInstant(LocalDateTime.parse(input.value())
                    .atZone(formatter.time().zone())
                    .toInstant()
                    .toString());
        } catch (DateTimeException incomplete) {
            return Optional.empty();
        }
    }

    /** @param since the start time of the journal */
    void show(CityViewModel view, Instant since, Instant now) {
        CitySituation situation = view.situation();
        Anchor back = CityViewModel.link(view.location().without(Param.AT), view.t("city.live"));
        back.setId("city-live");
        back.setClassName(situation.isLive() ? "action" : "action primary");
        back.getElement().setAttribute("aria-current", String.valueOf(situation.isLive()));
        live.show(back);
        ledger.show(new Anchor(
                situation.isLive() ? "ledger" : "ledger?before=" + situation.ledgerSize(),
                view.t("city.height", situation.ledgerSize())));
        updateSlider(view, since, now);
        if (!shown.equals(situation.asOf())) {
            shown = situation.asOf();
            input.setValue(shown.map(at -> at.atZone(view.formatter().time().zone())
                            .toLocalDateTime()
                            .truncatedTo(ChronoUnit.MINUTES)
                            .toString())
                    .orElse(""));
        }
    }

    private void updateSlider(CityViewModel view, Instant since, Instant now) {
        Instant selected = view.situation().time();
        boolean endsLive = selected.isAfter(now.minus(MAX_SPAN));
        Instant until = endsLive ? now : selected.plus(MAX_SPAN.dividedBy(2));
        Instant from = Collections.min(List.of(selected, Collections.max(List.of(since, until.minus(MAX_SPAN)))));
        long step = Duration.between(from, until).compareTo(FINE_STEP_SPAN) < 0 ? 10 : 60;
        Map<String, Object> state = new HashMap<>(view.formatter().clientSettings());
        state.putAll(Map.of(
                "label",
                view.t("city.time"),
                "live",
                view.t("city.time.now"),
                "from",
                from.getEpochSecond() / step * step,
                "until",
                (until.getEpochSecond() / step + 1) * step,
                "step",
                step,
                "endsLive",
                endsLive,
                "at",
                view.situation().asOf().map(Instant::getEpochSecond).orElse(0L)));
        slider.sendState(state);
    }
}
