package org.chancery.console.workbench;

import org.chancery.engine.api.model.ModelFiles;

/** Creates the initial files of a new service. */
@FunctionalInterface
public interface NewServiceTemplate {

    /**
     * @param key 2 to 20 lower-case letters and digits, starting with a letter; likewise {@code office}
     * @param chinese the title in Chinese; likewise {@code english}
     */
    ModelFiles createFiles(String key, String chinese, String english, String office);
}
