package org.chancery.console.city;

import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.AfterNavigationEvent;
import com.vaadin.flow.router.AfterNavigationObserver;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.chancery.console.access.Accounts;
import org.chancery.console.access.People;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Screen;
import org.chancery.console.shell.Texts;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;

/** The city operations view, live or at a past time, as a map, a table or a wall display. */
@Route("city")
@RolesAllowed({"CITY_OPERATOR", "ANALYST", "AUDITOR", "ADMINISTRATOR"})
public class CityView extends Screen implements AfterNavigationObserver {

    private static final long serialVersionUID = 1;

    /** Readings arrive constantly, so they are polled. Alerts and cases appear immediately. */
    private static final Duration PACE = Duration.ofSeconds(2);

    private final transient Surveys surveys;
    private final transient LiveChanges live;
    private final transient Optional<Board> board;
    private transient CityAddress address = CityAddress.PLAIN;
    private transient Optional<Scene> scene = Optional.empty();
    private boolean reading;
    private boolean behind;

    CityView(
            Surveys surveys,
            Engine engine,
            Texts texts,
            ModelTexts models,
            OfficeTime time,
            People people,
            Accounts accounts,
            Refusals refusals,
            LiveChanges live) {
        super("city.title");
        this.surveys = surveys;
        this.live = live;
        Words words = new Words(texts, time, people, models, getLocale());
        board = surveys.twin()
                .map(twin -> new Board(
                        new Room(
                                SignedIn.actor(),
                                engine,
                                twin,
                                words,
                                refusals,
                                accounts,
                                live,
                                surveys::now,
                                this::read),
                        () -> address));
        if (board.isEmpty()) {
            add(
                    new H1(t("city.title")),
                    Sight.box(
                            "empty",
                            new Paragraph(t("city.none")),
                            new Paragraph(new Text(t("city.none.how") + " "), new Code("./chancery run --city"))));
            return;
        }
        addClassName("city");
        add(board.get());
        live.refresh(this, () -> {
            if (past().isEmpty()) {
                read();
            }
        });
        live.every(PACE, this, this::read);
    }

    @Override
    public void afterNavigation(AfterNavigationEvent event) {
        if (board.isPresent()) {
            address = CityAddress.of(event.getLocation().getQueryParameters());
            board.get().lay(address);
            scene.filter(known -> known.past().equals(past())).ifPresentOrElse(this::show, this::read);
        }
    }

    private Optional<Instant> past() {
        return address.at().filter(surveys.now()::isAfter);
    }

    /** Loads in the background, one load at a time. A request during a load triggers another afterwards. */
    private void read() {
        behind = reading;
        if (reading) {
            return;
        }
        reading = true;
        Room room = board.orElseThrow().room();
        Optional<Instant> past = past();
        Optional<Scene> known =
                scene.filter(last -> !last.isLive() && last.past().equals(past));
        live.beside(
                UI.getCurrent(),
                () -> known.orElseGet(() -> Scene.read(surveys, room.engine(), room.actor(), past)),
                read -> ended(() -> {
                    scene = Optional.of(read);
                    scene.filter(fits -> fits.past().equals(past())).ifPresent(this::show);
                }),
                trouble -> ended(() -> board.orElseThrow().fail(trouble)));
    }

    private void ended(Runnable showing) {
        reading = false;
        if (isAttached()) {
            showing.run();
            if (behind) {
                read();
            }
        }
    }

    private void show(Scene shown) {
        try {
            board.orElseThrow().show(shown, address);
        } catch (EngineException trouble) {
            board.orElseThrow().fail(trouble);
        }
    }
}
