package org.chancery.console.documentation;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.AnchorTarget;
import com.vaadin.flow.component.html.Span;
import java.nio.charset.StandardCharsets;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.springframework.web.util.UriUtils;

/** Links to a revision's documentation in the user's language, as HTML and as PDF, each in a new tab. */
public class DocumentationLinks extends Span {

    public DocumentationLinks(ModelRevisionRef revision) {
        addClassName("documentation-links");
        add(link(revision, "html"), new Span(" · "), link(revision, "pdf"));
    }

    private Anchor link(ModelRevisionRef revision, String format) {
        Anchor link = new Anchor(
                "documentation/" + UriUtils.encodePathSegment(revision.text(), StandardCharsets.UTF_8) + "." + format
                        + "?language=" + getLocale().getLanguage(),
                getTranslation("documentation.link." + format),
                AnchorTarget.BLANK);
        link.setRouterIgnore(true);
        return link;
    }
}
