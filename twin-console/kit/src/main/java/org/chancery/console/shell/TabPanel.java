package org.chancery.console.shell;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Tabs, as in the WAI-ARIA tabs pattern. Every panel stays in the page, so that switching keeps the user's input.
 * {@code tabs.js} handles the arrow keys. A page has at most one.
 */
public class TabPanel extends Div {

    /** The URL parameter that names the selected tab. */
    public static final String PARAMETER = "tab";

    private record Tab(NativeButton button, Span count, Div panel) {}

    private final Div list = Widgets.box("tab-list");
    private final transient Map<String, Tab> tabs = new LinkedHashMap<>();
    private final transient Map<String, Runnable> onOpen = new HashMap<>();
    private final transient Consumer<String> onChange;

    /** @param onChange receives the name of each tab that the user selects */
    public TabPanel(Consumer<String> onChange) {
        this.onChange = onChange;
        addClassName("tabs");
        list.getElement().setAttribute("role", "tablist").setAttribute("aria-label", getTranslation("tab.list"));
        add(list);
        addAttachListener(attached -> attached.getUI().getPage().addJavaScript("context://console/tabs.js"));
    }

    /**
     * Adds a tab with the text {@code tab.NAME}.
     *
     * @return its button
     */
    public NativeButton addTab(String name, Component... content) {
        NativeButton button = new NativeButton(getTranslation("tab." + name), click -> open(name));
        Span count = Widgets.span("tab-count", "");
        button.add(count);
        button.setId("tab-" + name);
        button.getElement().setAttribute("role", "tab").setAttribute("aria-controls", "panel-" + name);
        Div panel = new Div(content);
        panel.setId("panel-" + name);
        panel.getElement()
                .setAttribute("role", "tabpanel")
                .setAttribute("aria-labelledby", "tab-" + name)
                .setAttribute("tabindex", "0");
        tabs.put(name, new Tab(button, count, panel));
        list.add(button);
        add(panel);
        return button;
    }

    /** Runs an action whenever this tab is selected, to load expensive content late. */
    public void onOpen(String name, Runnable action) {
        onOpen.put(name, action);
    }

    /** Shows how many items a tab has, unless it has none. */
    public void setCount(String name, int count) {
        tabs.get(name).count().setText(count == 0 ? "" : " " + count);
    }

    /** An unavailable tab is not sent to the browser. */
    public void setAvailable(String name, boolean available) {
        Tab tab = tabs.get(name);
        tab.button().setVisible(available);
        tab.panel().setVisible(available);
        if (!available && tab.panel().hasClassName("selected")) {
            select("");
        }
    }

    /** Selects a tab, or the first one if there is no such tab. */
    public void select(String name) {
        String selected = tabs.containsKey(name) && tabs.get(name).button().isVisible()
                ? name
                : tabs.keySet().stream().findFirst().orElse("");
        tabs.forEach((key, tab) -> {
            boolean current = key.equals(selected);
            tab.button()
                    .getElement()
                    .setAttribute("aria-selected", String.valueOf(current))
                    .setAttribute("tabindex", current ? "0" : "-1");
            tab.panel().setClassName("selected", current);
        });
        Optional.ofNullable(onOpen.get(selected)).ifPresent(Runnable::run);
    }

    private void open(String name) {
        select(name);
        onChange.accept(name);
    }
}
