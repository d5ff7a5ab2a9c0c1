FROM python:3.13-alpine
WORKDIR /app
COPY requirements.txt .
RUN pip install --no-cache-dir -r requirements.txt
RUN mkdir /data && chown 10001:10001 /data
COPY photo_shop photo_shop
ARG VERSION=1.0
ENV SHOP_VERSION=$VERSION
USER 10001:10001
EXPOSE 8080
ENTRYPOINT ["python", "-m", "photo_shop"]
CMD ["web"]
