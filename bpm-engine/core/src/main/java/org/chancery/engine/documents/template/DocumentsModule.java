package org.chancery.engine.documents.template;

import java.util.List;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateExtension;

/** Provides the task templates that read a case's documents. */
public final class DocumentsModule implements TemplateExtension {

    @Override
    public String id() {
        return "documents";
    }

    @Override
    public List<TaskTemplate> taskTemplates() {
        return List.of(HashDocumentTask.TEMPLATE);
    }
}
