/** Deployed models and the files of a pack. */
package org.chancery.engine.api.model;
