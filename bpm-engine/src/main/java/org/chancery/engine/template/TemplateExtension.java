package org.chancery.engine.template;

import java.util.List;
import org.chancery.engine.EngineModule;

/** A module that provides task templates. Their texts are in its message bundles. */
public interface TemplateExtension extends EngineModule {

    List<TaskTemplate> taskTemplates();
}
