package org.chancery.console.batches;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Code;
import java.util.Locale;
import java.util.TreeMap;
import org.chancery.console.shell.KeyValueList;
import org.chancery.engine.api.admin.ProcessAdminService.Request;

/** Describes a batch request, in the same way before and after it is started. */
class BatchRequestDetails extends KeyValueList {

    BatchRequestDetails(ProcessAdminContext context, Request request, String service, Locale locale) {
        addItem(getTranslation("batch.act"), getTranslation("batch.act." + request.act()));
        addItem(getTranslation("batch.service"), context.serviceTitle(service, locale));
        switch (request.act()) {
            case RETRY ->
                addItem(
                        getTranslation("batch.cause"),
                        new Anchor(
                                ProcessAdminContext.url("incidents", "cause", request.subject()),
                                new Code(request.subject())));
            case MIGRATE ->
                addItem(
                        getTranslation("batch.version"),
                        getTranslation("batch.versions", request.from(), request.to()));
            case PROPOSE, CONFIRM ->
                addItem(
                        getTranslation("batch.migration"),
                        new Anchor(
                                ProcessAdminContext.url("batches", "id", request.subject()),
                                getTranslation("batch.versions", request.from(), request.to())));
            case SUSPEND, RESUME -> addItem(getTranslation("batch.version"), String.valueOf(request.from()));
        }
        new TreeMap<>(request.renamed())
                .forEach((from, to) -> addItem(getTranslation("batch.mapped"), new Code(from + " → " + to)));
    }
}
