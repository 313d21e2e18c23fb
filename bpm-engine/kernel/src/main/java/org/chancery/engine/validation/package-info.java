/** The rules by which every member of a consortium validates a record before it becomes a leaf. */
package org.chancery.engine.validation;
