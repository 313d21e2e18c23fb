package org.chancery.console.clock;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Field;
import org.chancery.engine.Deadlines.Powers;
import org.chancery.engine.Deadlines.Standing;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.InvalidInput.Problem;
import org.chancery.engine.Limits;
import org.chancery.engine.Limits.Ground;

/** Offers to pause, resume and extend the legal clock, as far as the engine permits the user. */
class ClockActs extends Div {

    private static final long serialVersionUID = 1;

    private record Offered(String number, Powers powers) {}

    private final transient ClockPanels with;
    private final transient BiConsumer<Runnable, String> doing;
    private transient Offered offered;

    /** @param doing runs an action and reports the result, given the key of its success message */
    ClockActs(ClockPanels with, BiConsumer<Runnable, String> doing) {
        this.with = with;
        this.doing = doing;
        addClassName("clock-acts");
    }

    /** Redraws only if the available actions change, so that a selected reason is preserved. */
    void show(String number, Standing standing) {
        Powers powers = standing.powers();
        if (new Offered(number, powers).equals(offered)) {
            return;
        }
        offered = new Offered(number, powers);
        removeAll();
        ClockWords words = with.words(getLocale());
        if (!powers.pause().isEmpty()) {
            add(pausing(number, powers.pause(), standing.limits().orElseThrow(), words));
        }
        if (powers.resume()) {
            add(new Div(button("clock.resume", () -> with.deadlines().resume(SignedIn.actor(), number))));
        }
        if (powers.extend()) {
            String days = words.days(standing.limits().orElseThrow().added());
            add(new Div(
                    hint(getTranslation("clock.extend.hint", days)),
                    button("clock.extend", () -> with.deadlines().extend(SignedIn.actor(), number))));
        }
        setVisible(getComponentCount() > 0);
    }

    private Div pausing(String number, List<Ground> grounds, Limits limits, ClockWords words) {
        Field ground = Field.choice(
                "clock-ground",
                getTranslation("clock.pause.ground"),
                getTranslation("clock.pause.choose"),
                grounds.stream().map(Ground::name).toList(),
                name -> getTranslation(
                        "clock.pause.option",
                        words.ground(Ground.valueOf(name)),
                        words.days(limits.grounds().get(Ground.valueOf(name)))));
        Runnable pause = () -> with.deadlines()
                .pause(
                        SignedIn.actor(),
                        number,
                        grounds.stream()
                                .filter(one -> one.name().equals(ground.value()))
                                .findFirst()
                                .orElseThrow(() -> new EngineException.InvalidInput(
                                        List.of(new Problem("ground", "clock.ground", Map.of())))));
        return new Div(ground, hint(getTranslation("clock.pause.hint")), button("clock.pause", pause));
    }

    private static Paragraph hint(String text) {
        Paragraph hint = new Paragraph(text);
        hint.addClassName("muted");
        return hint;
    }

    private NativeButton button(String key, Runnable act) {
        NativeButton button = new NativeButton(getTranslation(key), click -> doing.accept(act, key + ".done"));
        button.addClassName("action");
        return button;
    }
}
