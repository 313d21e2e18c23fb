package org.chancery.console.batches;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.dom.Element;
import org.chancery.engine.Operations.Batch;

/** Shows a batch's progress as a bar and as text. */
class BatchProgress extends Div {

    private static final long serialVersionUID = 1;

    private final Element bar = new Element("progress");
    private final Span words = new Span();

    BatchProgress() {
        addClassName("batch-progress");
        bar.setAttribute("aria-label", getTranslation("batch.progress"));
        getElement().appendChild(bar);
        add(words);
    }

    BatchProgress show(Batch batch) {
        bar.setAttribute("max", String.valueOf(batch.total()));
        bar.setAttribute("value", String.valueOf(batch.done() + batch.failed()));
        words.setText(getTranslation("batch.counts", batch.done(), batch.total(), batch.failed()));
        return this;
    }
}
