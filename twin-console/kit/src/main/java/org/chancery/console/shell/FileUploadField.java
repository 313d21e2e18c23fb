package org.chancery.console.shell;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HasComponents;
import com.vaadin.flow.component.Tag;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.dom.Element;

/** A native file input with a button. {@code papers.js} posts the file to this element's URL. */
@Tag("chancery-upload")
public class FileUploadField extends Component implements HasComponents {

    /**
     * @param accept the value of the input's {@code accept} attribute
     * @param button the button's text
     */
    public final void addControls(String id, String label, String hint, String accept, String button) {
        NativeLabel name = new NativeLabel(label);
        name.setFor(id);
        Paragraph hintText = Widgets.hint(hint);
        hintText.setId(id + "-hint");
        add(name, hintText);
        getElement()
                .appendChild(new Element("input")
                        .setAttribute("type", "file")
                        .setAttribute("id", id)
                        .setAttribute("accept", accept)
                        .setAttribute("aria-describedby", id + "-hint"));
        Span state = new Span();
        state.getElement().setAttribute("role", "status");
        add(Widgets.styled(new NativeButton(button), "action"), state);
    }

    /** @param failure the text to show if the file does not arrive */
    public final void setHandler(FileUploadHandler handler, String failure) {
        getElement()
                .setAttribute("data-largest", String.valueOf(handler.maxBytes()))
                .setAttribute("data-choose", getTranslation("papers.attach.choose"))
                .setAttribute("data-sending", getTranslation("papers.attach.sending"))
                .setAttribute("data-lost", failure)
                .setAttribute("data-to", handler);
    }

    @Override
    protected void onAttach(AttachEvent attached) {
        attached.getUI().getPage().addJavaScript("context://console/papers.js");
    }
}
