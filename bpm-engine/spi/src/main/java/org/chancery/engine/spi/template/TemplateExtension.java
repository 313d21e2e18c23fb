package org.chancery.engine.spi.template;

import java.util.List;
import org.chancery.engine.api.module.EngineModule;

/** A module that provides task templates. Their texts are in its message bundles. */
public interface TemplateExtension extends EngineModule {

    List<TaskTemplate> taskTemplates();
}
