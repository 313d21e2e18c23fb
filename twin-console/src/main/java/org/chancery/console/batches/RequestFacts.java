package org.chancery.console.batches;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Code;
import java.util.Locale;
import java.util.TreeMap;
import org.chancery.console.shell.Facts;
import org.chancery.engine.Operations.Request;

/** Describes a batch request, in the same way before and after it is started. */
class RequestFacts extends Facts {

    private static final long serialVersionUID = 1;

    RequestFacts(Workshop workshop, Request request, String service, Locale locale) {
        fact(getTranslation("batch.act"), getTranslation("batch.act." + request.act()));
        fact(getTranslation("batch.service"), workshop.service(service, locale));
        switch (request.act()) {
            case RETRY ->
                fact(
                        getTranslation("batch.cause"),
                        new Anchor(
                                Workshop.address("incidents", "cause", request.subject()),
                                new Code(request.subject())));
            case MIGRATE ->
                fact(getTranslation("batch.version"), getTranslation("batch.versions", request.from(), request.to()));
            case PROPOSE, CONFIRM ->
                fact(
                        getTranslation("batch.migration"),
                        new Anchor(
                                Workshop.address("batches", "id", request.subject()),
                                getTranslation("batch.versions", request.from(), request.to())));
            case SUSPEND, RESUME -> fact(getTranslation("batch.version"), String.valueOf(request.from()));
        }
        new TreeMap<>(request.renamed())
                .forEach((from, to) -> fact(getTranslation("batch.mapped"), new Code(from + " → " + to)));
    }
}
