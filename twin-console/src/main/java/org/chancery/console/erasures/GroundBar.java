package org.chancery.console.erasures;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.chancery.console.shell.Choice;
import org.chancery.console.shell.Refusals;
import org.chancery.engine.EngineException;
import org.chancery.engine.Erasures.Ground;

/** Lets an officer choose a reason and request an erasure, then opens the request. */
class GroundBar extends Div {

    private static final long serialVersionUID = 1;

    /** @param request creates the request and returns its id */
    GroundBar(List<Ground> grounds, String label, Refusals refusals, Function<Ground, String> request) {
        Map<String, String> options = new LinkedHashMap<>();
        grounds.forEach(ground -> options.put(ground.name(), getTranslation("erasure.ground." + ground)));
        Choice ground = new Choice(options);
        ground.getElement().setAttribute("aria-label", getTranslation("erasure.ground"));
        Div refused = new Div();
        NativeButton send = new NativeButton(label);
        send.addClassNames("action", "primary");
        send.addClickListener(click -> {
            send.setEnabled(false);
            refused.removeAll();
            try {
                ErasuresView.look("id", request.apply(Ground.valueOf(ground.value())));
            } catch (EngineException refusal) {
                refused.add(refusals.notice(refusal, getLocale()));
                send.setEnabled(true);
            }
        });
        Div bar = new Div(ground, send);
        bar.addClassName("search-bar");
        add(refused, bar);
    }
}
