package org.chancery.console.batches;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.dom.Element;
import org.chancery.engine.api.admin.ProcessAdminService.Batch;

/** Shows a batch's progress as a bar and as text. */
class BatchProgressBar extends Div {

    private final Element bar = new Element("progress");
    private final Span label = new Span();

    BatchProgressBar() {
        addClassName("batch-progress");
        bar.setAttribute("aria-label", getTranslation("batch.progress"));
        getElement().appendChild(bar);
        add(label);
    }

    BatchProgressBar show(Batch batch) {
        bar.setAttribute("max", String.valueOf(batch.total()));
        bar.setAttribute("value", String.valueOf(batch.done() + batch.failed()));
        label.setText(getTranslation("batch.counts", batch.done(), batch.total(), batch.failed()));
        return this;
    }
}
