package org.chancery.console.city;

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
import org.chancery.console.city.CityAddress.Part;
import org.chancery.console.shell.Field;

/** Selects the time for the map, alerts, cases and ledger, with a link back to live mode. */
class TimeBar extends Section {

    private static final long serialVersionUID = 1;

    /** The slider's maximum range; other times must be typed. */
    private static final Duration SPAN = Duration.ofHours(24);

    /** While the journal is younger than this, a step is ten seconds instead of a minute. */
    private static final Duration YOUNG = Duration.ofHours(1);

    private final Patched live = new Patched("city-live");
    private final Scripted slider = new Scripted("slider") {
        private static final long serialVersionUID = 1;
    };
    private final Field typed;
    private final Patched ledger = new Patched("city-height");
    private transient Optional<Instant> shown = Optional.empty();

    TimeBar(Words words, Supplier<CityAddress> address) {
        addClassName("city-time");
        getElement().setAttribute("aria-label", words.t("city.time"));
        slider.getElement()
                .addEventListener("city-moment", event -> {
                    long second =
                            Math.clamp(event.getEventData().path("event.detail").asLong(0), 0, Integer.MAX_VALUE * 2L);
                    address.get()
                            .with(
                                    Part.AT,
                                    second == 0
                                            ? ""
                                            : Instant.ofEpochSecond(second).toString())
                            .go();
                })
                .addEventData("event.detail");
        typed = Field.line("city-moment", words.t("city.time.typed"), "");
        typed.control().setAttribute("type", "datetime-local");
        typed.control()
                .addEventListener(
                        "change",
                        change -> moment(words)
                                .ifPresent(at -> address.get()
                                        .with(Part.AT, at.toString())
                                        .go()))
                .debounce(700);
        add(live, slider, typed, ledger);
    }

    private Optional<Instant> moment(Words words) {
        try {
            return CityAddress.moment(LocalDateTime.parse(typed.value())
                    .atZone(words.time().zone())
                    .toInstant()
                    .toString());
        } catch (DateTimeException halfTyped) {
            return Optional.empty();
        }
    }

    /** @param since the start time of the journal */
    void show(Sight sight, Instant since, Instant now) {
        Scene scene = sight.scene();
        Anchor back = Sight.to(sight.address().without(Part.AT), sight.t("city.live"));
        back.setId("city-live");
        back.setClassName(scene.isLive() ? "action" : "action primary");
        back.getElement().setAttribute("aria-current", String.valueOf(scene.isLive()));
        live.show(back);
        ledger.show(new Anchor(
                scene.isLive() ? "ledger" : "ledger?before=" + scene.height(), sight.t("city.height", scene.height())));
        slide(sight, since, now);
        if (!shown.equals(scene.past())) {
            shown = scene.past();
            typed.set(shown.map(at -> at.atZone(sight.words().time().zone())
                            .toLocalDateTime()
                            .truncatedTo(ChronoUnit.MINUTES)
                            .toString())
                    .orElse(""));
        }
    }

    private void slide(Sight sight, Instant since, Instant now) {
        Instant moment = sight.scene().moment();
        boolean endsLive = moment.isAfter(now.minus(SPAN));
        Instant until = endsLive ? now : moment.plus(SPAN.dividedBy(2));
        Instant from = Collections.min(List.of(moment, Collections.max(List.of(since, until.minus(SPAN)))));
        long step = Duration.between(from, until).compareTo(YOUNG) < 0 ? 10 : 60;
        Map<String, Object> all = new HashMap<>(sight.words().forScripts());
        all.putAll(Map.of(
                "label",
                sight.t("city.time"),
                "live",
                sight.t("city.time.now"),
                "from",
                from.getEpochSecond() / step * step,
                "until",
                (until.getEpochSecond() / step + 1) * step,
                "step",
                step,
                "endsLive",
                endsLive,
                "at",
                sight.scene().past().map(Instant::getEpochSecond).orElse(0L)));
        slider.tell(all);
    }
}
