package org.chancery.console.papers;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HasComponents;
import com.vaadin.flow.component.Tag;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.dom.Element;
import com.vaadin.flow.server.VaadinRequest;
import com.vaadin.flow.server.streams.ElementRequestHandler;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.chancery.console.access.SignedIn;
import org.chancery.engine.DocumentRules;
import org.chancery.engine.EngineException;
import org.chancery.engine.Papers;
import org.chancery.engine.Papers.Type;
import org.springframework.http.HttpStatus;

/** A native file input with a button. {@code papers.js} posts the file to this element's URL. */
@Tag("chancery-upload")
class DocumentUpload extends Component implements HasComponents {

    private static final long serialVersionUID = 1;

    private static final String ID = "document-file";

    /** @param told called on the UI thread for each file, with the error if it was rejected */
    DocumentUpload(Papers papers, String number, AboutWhom whom, Consumer<Optional<EngineException>> told) {
        DocumentRules rules = papers.rules();
        List<Type> types = rules.types().stream().sorted().toList();
        NativeLabel label = new NativeLabel(getTranslation("papers.attach.label"));
        label.setFor(ID);
        Paragraph hint = new Paragraph(getTranslation(
                "papers.attach.hint",
                types.stream().map(Type::name).collect(Collectors.joining(", ")),
                rules.largest() / 1024));
        hint.setId(ID + "-hint");
        hint.addClassName("hint");
        add(whom, label, hint);
        String accepted =
                types.stream().map(type -> type.media() + ",." + type.ending()).collect(Collectors.joining(","));
        getElement()
                .appendChild(new Element("input")
                        .setAttribute("type", "file")
                        .setAttribute("id", ID)
                        .setAttribute("accept", accepted)
                        .setAttribute("aria-describedby", ID + "-hint"));
        NativeButton send = new NativeButton(getTranslation("papers.attach"));
        send.addClassName("action");
        Span state = new Span();
        state.getElement().setAttribute("role", "status");
        add(send, state);
        getElement()
                .setAttribute("data-largest", String.valueOf(rules.largest()))
                .setAttribute("data-choose", getTranslation("papers.attach.choose"))
                .setAttribute("data-sending", getTranslation("papers.attach.sending"))
                .setAttribute("data-lost", getTranslation("papers.attach.lost"))
                .setAttribute("data-to", receiver(papers, number, told));
    }

    /** The handler's URL is private to the session and works only while the element is displayed. */
    private ElementRequestHandler receiver(Papers papers, String number, Consumer<Optional<EngineException>> told) {
        return (request, response, session, owner) -> {
            if (!request.getMethod().equals("POST")) {
                response.setStatus(HttpStatus.METHOD_NOT_ALLOWED.value());
                return;
            }
            // ignore the declared length; one byte over the limit is enough for the engine to reject it
            byte[] content = request.getInputStream().readNBytes(papers.rules().largest() + 1);
            String name = header(request, "X-Filename");
            // the selection is sent with the file, as the latest checkbox update may not have arrived
            Set<String> about = header(request, "X-About").lines().collect(Collectors.toSet());
            Optional<EngineException> refusal =
                    Outcome.refusalOf(() -> papers.attachAbout(SignedIn.actor(), number, name, content, about));
            session.access(() -> getUI().ifPresent(page -> page.access(() -> told.accept(refusal))));
            response.setStatus(HttpStatus.NO_CONTENT.value());
        };
    }

    private static String header(VaadinRequest request, String name) {
        return URLDecoder.decode(Objects.requireNonNullElse(request.getHeader(name), ""), StandardCharsets.UTF_8);
    }

    @Override
    protected void onAttach(AttachEvent attached) {
        attached.getUI().getPage().addJavaScript("context://console/papers.js");
    }
}
