package org.chancery.features.registers.console;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.dom.Element;
import com.vaadin.flow.server.streams.ElementRequestHandler;
import java.util.stream.Stream;
import org.chancery.console.shell.HtmlCheckbox;
import org.chancery.console.shell.Widgets;

/** Creates the controls that read a file in the browser. {@code registers.js} is their client side. */
final class FileControls {

    /** The limit for uploads in {@code docs/reference/http-limits.md}. */
    static final int MAX_UPLOAD_BYTES = 8 << 20;

    private static final String SCRIPT = "import(new URL('console/registers.js', document.baseURI).href)";

    private FileControls() {}

    /** Starts the controls in this view that compare a file with an entry's hash. */
    static void startFileChecks(Component view) {
        view.getElement()
                .executeJs(
                        SCRIPT + ".then((script) => this.querySelectorAll('[data-hash]').forEach(script.checkFile))");
    }

    /** Creates a control that posts a CSV file, with the headers {@code X-Filename}, {@code X-Update} and {@code X-Action}. */
    static Div csvUpload(Component view, ElementRequestHandler handler) {
        int megabytes = MAX_UPLOAD_BYTES >> 20;
        Div control = fileField(
                "csv-file",
                view.getTranslation("registers.upload"),
                view.getTranslation("registers.upload.hint", megabytes));
        Div buttons = Widgets.box("links");
        for (String action : new String[] {"check", "propose"}) {
            NativeButton button =
                    Widgets.styled(new NativeButton(view.getTranslation("registers.upload." + action)), "action");
            button.getElement().setAttribute("data-action", action);
            buttons.add(button);
        }
        control.add(
                new HtmlCheckbox("csv-update", view.getTranslation("registers.upload.update"), checked -> {}), buttons);
        control.getElement()
                .setAttribute("data-to", handler)
                .setAttribute("data-limit", String.valueOf(MAX_UPLOAD_BYTES));
        Stream.of("choose", "large", "sending", "lost")
                .forEach(state -> control.getElement()
                        .setAttribute("data-" + state, view.getTranslation("registers.upload." + state, megabytes)));
        return start(control, "uploadCsv");
    }

    private static Div fileField(String id, String text, String hintText) {
        NativeLabel label = new NativeLabel(text);
        label.setFor(id);
        Paragraph hint = Widgets.muted(hintText);
        hint.setId(id + "-hint");
        Div control = Widgets.box("register-file", label, hint);
        control.getElement()
                .appendChild(new Element("input")
                        .setAttribute("type", "file")
                        .setAttribute("id", id)
                        .setAttribute("aria-describedby", id + "-hint"));
        return control;
    }

    private static Div start(Div control, String function) {
        control.getElement()
                .appendChild(new Element("p").setAttribute("role", "status"))
                .executeJs(SCRIPT + ".then((script) => script[$0](this))", function);
        return control;
    }
}
