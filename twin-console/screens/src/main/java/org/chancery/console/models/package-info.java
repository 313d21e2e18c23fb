/** The view of deployed models. */
package org.chancery.console.models;
