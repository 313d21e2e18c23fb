/** What a feature needs to serve HTTP requests. The application enforces what is declared here. */
package org.chancery.console.web;
